import type { ArgparseArgument, ArgparseType } from './argparseParser';

function withValueOf(type: ArgparseType | undefined) {
  return (flag: string, metavar: string, help: string, more?: Partial<ArgparseArgument>): ArgparseArgument => ({
    flags: [flag],
    metavar,
    help,
    ...(type && { type }),
    ...more,
  });
}

/** An option whose value stays text. `metavar` is the placeholder for the value in the help text. */
export const text = withValueOf(undefined);
/** Like `text`, with a Java Integer as value. */
export const integer = withValueOf('Integer');
/** Like `text`, with a Java Long as value. */
export const long = withValueOf('Long');
