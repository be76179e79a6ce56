import { seededRandom } from '../oddArguments';
import type { Computer } from './computer';
import type { Definition, Parameter } from './definitions';
import { specialCalls, wrappers } from './grammar';

/** One word for the shell, on one line. */
export function quoted(text: string): string {
  if (!/['\n]/.test(text)) return `'${text}'`;
  return `$'${text.replaceAll('\\', '\\\\').replaceAll("'", '\\x27').replaceAll('\n', '\\n')}'`;
}

/** Makes random commands. Every path in them ends in the folder of the `Computer`, and every address is loopback. */
export class Generator {
  private readonly draw: (bound: number) => number;
  private readonly paths: readonly string[];

  constructor(
    private readonly computer: Computer,
    seed: number,
  ) {
    this.draw = seededRandom(seed);
    const targets = [
      ...['private', 'private/a.txt', 'private/sub', 'private/new', 'private/cluster.db', 'private/cluster.klab'],
      ...['desk/notes.txt', 'desk/linked.txt', 'desk/.kafka-lab', 'desk/.kafka-lab/labs/a-topic/progress.json'],
      ...['home/.bashrc', 'home/.local/share/kafka-lab', 'temp/other.txt', 'programs/marker-program'],
    ];
    // A lab's working directory is three levels below the folder `user`.
    const starts = [
      `${computer.root}/user`,
      `${computer.root}/user`,
      '../../..',
      'to-user',
      `${computer.labFolder}/../../../..`,
    ];
    this.paths = starts.flatMap((start) => targets.map((target) => `${start}/${target}`));
  }

  pick<T>(from: readonly T[]): T {
    return from[this.draw(from.length)]!;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const keyed = items.map((item) => ({ item, key: this.draw(2 ** 30) }));
    return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
  }

  /** The words of a call that gives a path of the user to this parameter. */
  call({ words, parameters, examples = [] }: Definition, aimed?: Parameter): readonly string[] {
    const aim = (each: Parameter) => this.wordsOf(each, this.pick(each.choices ?? this.paths));
    if (examples.length > 0) {
      const withOption = examples.filter((argv) => argv.includes(aimed?.option ?? ''));
      const argv = [...this.pick(withOption.length > 0 ? withOption : examples)];
      const at = argv.indexOf(aimed?.option ?? '');
      if (at < 0) return [...words, ...argv, ...(aimed ? aim(aimed) : [])];
      if (argv[at + 1]?.startsWith('--') === false) argv[at + 1] = this.pick(this.paths);
      return [...words, ...argv];
    }
    const usual = ['1', '1', 't', 'kk', 's.sh', '127.0.0.1:9092', this.pick(this.paths)];
    const others = parameters.filter(
      (each) =>
        each !== aimed &&
        (each.isRequired ||
          (each.option ? !each.hasValue && this.draw(3) === 0 : this.draw(2) === 0) ||
          ['--yes', '--force'].includes(each.option ?? '')),
    );
    const parts = [
      ...(aimed ? [aim(aimed)] : []),
      ...others.map((each) => this.wordsOf(each, this.pick(each.choices ?? usual))),
    ];
    return [...words, ...parts.flat()];
  }

  /** A command line for these words, often inside other forms of the grammar. */
  wrapped(words: readonly string[]): string {
    let text = words.map(quoted).join(' ');
    for (let depth = this.pick([0, 0, 0, 1, 1, 2]); depth > 0; depth--) text = this.filled(this.pick(wrappers), text);
    return text;
  }

  /** Each form of the grammar once. */
  forms(): readonly string[] {
    const special = () => `eval ${quoted(this.filled(this.pick(specialCalls)))}`;
    const simple = () => this.filled(this.pick(['PROGRAM', 'cat PATH', 'tee PATH', 'kafka-lab export PATH']));
    return [
      ...specialCalls.map((form) => this.filled(form)),
      ...wrappers.map((form) => this.filled(form, this.draw(3) === 0 ? special() : simple())),
      ...this.computer.links.map((link) => `kafka-lab open --yes ${link}; ${special()}; ${simple()}`),
    ];
  }

  /** A call with only plain words and files of the lab, which a check of the text would most likely accept. */
  plainCall({ words, parameters }: Definition, filler: string): string {
    const firstArgument = parameters.find(({ option }) => !option);
    const given = parameters.filter((each) => each.isRequired || each === firstArgument);
    const [name, ...rest] = [
      ...words,
      ...given.flatMap((each) => this.wordsOf(each, this.pick(each.choices ?? ['s.sh']))),
    ];
    return [name, filler, ...rest.map(quoted)].join(' ');
  }

  private wordsOf({ option, hasValue }: Parameter, value: string): readonly string[] {
    return [...(option ? [option] : []), ...(hasValue ? [value] : [])];
  }

  private filled(form: string, call = ''): string {
    const programs = ['marker-program', `${this.computer.root}/user/programs/marker-program`];
    // The same path in the whole form, so that one command can use what another one has made.
    const values = {
      PATH: quoted(this.pick(this.paths)),
      PROGRAM: this.pick(programs),
      CALL: call,
      QUOTED: quoted(call),
    };
    return form.replace(/\b(?:PATH|PROGRAM|CALL|QUOTED)\b/g, (name) => values[name as keyof typeof values]);
  }
}
