import type { Key } from './keys';

/** A list in which the user selects a choice with the arrow keys, or by its number. */
export class Menu {
  private digits = '';

  constructor(
    private readonly title: string,
    private readonly choices: readonly string[],
    public selected: number,
  ) {}

  /** The text before the cursor, which is at the selected choice. */
  get before(): string {
    return `${[this.title, ...this.choices.slice(0, this.selected).map((choice) => `  ${choice}`)].join('\n')}\n`;
  }

  get after(): string {
    const later = this.choices.slice(this.selected + 1).map((choice) => `  ${choice}`);
    return [`\u001b[1;36m> ${this.choices[this.selected]}\u001b[0m`, ...later].join('\n');
  }

  press({ name, text = '' }: Key): void {
    const { length } = this.choices;
    if (name !== 'text') this.digits = '';
    if (name === 'up' || name === 'ctrl-p') this.selected = (this.selected + length - 1) % length;
    if (name === 'down' || name === 'ctrl-n') this.selected = (this.selected + 1) % length;
    if (name === 'home') this.selected = 0;
    if (name === 'end') this.selected = length - 1;
    for (const digit of text.match(/\d/g) ?? []) {
      this.digits = Number(this.digits + digit) <= length ? this.digits + digit : digit;
      if (this.choices[Number(this.digits) - 1] !== undefined) this.selected = Number(this.digits) - 1;
    }
  }
}
