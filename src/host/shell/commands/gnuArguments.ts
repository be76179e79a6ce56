/** Rewrites arguments that GNU's programs accept into a form that just-bash accepts. */
export function gnuArguments(_name: string, args: readonly string[]): readonly string[] {
  return args;
}
