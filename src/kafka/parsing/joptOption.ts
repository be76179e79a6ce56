/** Java types that joptsimple converts an argument to. */
export type JoptType = 'String' | 'Boolean' | 'Integer' | 'Long';

export interface JoptArgument {
  /** False if the option may also be given without an argument. */
  readonly required: boolean;
  readonly type: JoptType;
  /**
   * The accepted values. The parser ignores their case (joptsimple.util.EnumConverter). The usage text shows them
   * instead of the type.
   */
  readonly oneOf?: readonly string[];
  /** How an error lists `oneOf`, if the tool has its own converter. Default: `[A,B]`. */
  readonly oneOfText?: string;
  readonly placeholder?: string;
  /** The argument is a list with this separator. */
  readonly separator?: string;
  readonly defaultValue?: string | number;
}

/** One option of a joptsimple parser. Options of Kafka's tools have only one name. */
export interface JoptOption<N extends string = string> {
  readonly name: N;
  readonly description: string;
  readonly argument?: JoptArgument;
  readonly conditions?: JoptConditions;
}

/** Conditions that the parser itself checks. It skips them if the user gives --help or --version. */
export interface JoptConditions {
  /** Names of other options. The parser accepts this option only if at least one of them is given. */
  readonly availableIf?: readonly string[];
  /** The parser requires the option, and the usage text marks it. */
  readonly isRequired?: boolean;
  /** The name of another option. If that option is not given, the parser requires this one. */
  readonly requiredUnless?: string;
}

type ArgumentSettings = Partial<Omit<JoptArgument, 'type' | 'placeholder'>>;

/** Makes the function that defines options of this type. Its `placeholder` is for the usage text, or ''. */
function withArgument(type: JoptType, defaults: ArgumentSettings = {}) {
  return <const N extends string>(
    name: N,
    placeholder: string,
    description: string,
    settings: ArgumentSettings = {},
  ): JoptOption<N> => ({
    name,
    description,
    argument: { required: true, type, placeholder, ...defaults, ...settings },
  });
}

export function flag<const N extends string>(name: N, description: string): JoptOption<N> {
  return { name, description };
}

export function withConditions<N extends string>(conditions: JoptConditions, option: JoptOption<N>): JoptOption<N> {
  return { ...option, conditions };
}

export const text = withArgument('String');

/** An option with the argument true or false. Its default is false. */
export const boolean = withArgument('Boolean', { defaultValue: 'false' });

export const integer = withArgument('Integer');

/** An option with a 64-bit integer argument. */
export const long = withArgument('Long');

/** The two options of every tool built on CommandDefaultOptions. */
export const defaultOptions: readonly JoptOption<'help' | 'version'>[] = [
  flag('help', 'Show this text.'),
  flag('version', 'Show the version of Kafka.'),
];
