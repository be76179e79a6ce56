/** A command's name alone, and with the endings that Kafka's scripts have on Unix and on Windows. */
export function spellingsOf(name: string): readonly string[] {
  return [name, `${name}.sh`, `${name}.bat`];
}

/** The name of the command that one of `spellingsOf` means. */
export function withoutScriptEnding(spelling: string): string {
  return spelling.replace(/\.(?:sh|bat)$/, '');
}

/** The name of the command that a path starts, such as "kafka-topics" for `bin\windows\kafka-topics.bat`. */
export function commandNameIn(path: string): string {
  return withoutScriptEnding(path.replace(/^.*[/\\]/, ''));
}
