import { oneLine, type TypedShell } from '../verdict/prompt';

/** The commands that a text shows after "$ ". */
function commandsOn(screen: string): string[] {
  return Array.from(screen.replace(/ \\\n\s+/g, ' ').matchAll(/^ {4}\$ (.*)$/gm), ([, command]) => command!);
}

/** A learner who knows nothing about lab 45, and types only what the screen offers. */
export class ScreenFollower {
  /** Each typed line, and what it has printed. */
  transcript = '';
  /** The last line has printed the heading of a step. */
  beginsStep = false;
  private open: string[] = [];

  constructor(private readonly shell: TypedShell) {}

  async type(line: string): Promise<string> {
    const screen = await this.shell.type(line);
    this.transcript += `>>> ${line}\n${screen}`;
    const text = oneLine(screen);
    this.beginsStep = /\(step \d of 5\)/.test(text);
    const wayBack = /(?:again|[Gg]o back(?: with)?): (reset|kafka-lab lab (?:back|goto \d))/.exec(text)?.[1];
    const wayOn = /(?:Go on|the question|you are ready): (next|answer)/.exec(text)?.[1];
    const commands = commandsOn(screen).map((command) => (command.includes('…') ? 'hint' : command));
    if (wayBack) this.open = [text.includes('Show the solution: solution') ? 'solution' : wayBack];
    else if (wayOn) this.open = [...commands, wayOn];
    // The prompt repeats the command that comes next anyway.
    else if (commands.length > 0 && commands[0] !== this.open[0]) this.open = commands;
    return screen;
  }

  /** @throws Error if the screen leads in a circle */
  async goOnUntil(hasArrived: () => boolean): Promise<void> {
    for (let count = 0; !hasArrived(); count++) {
      if (count === 150) throw new Error(`a dead end:\n${this.transcript}`);
      await this.type(this.open.shift() ?? 'hint');
    }
  }

  get hasFinished(): boolean {
    return this.transcript.includes('Step 5 is done.');
  }

  finish(): Promise<void> {
    return this.goOnUntil(() => this.hasFinished);
  }
}
