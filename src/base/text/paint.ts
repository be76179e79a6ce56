import type { ColourCodes } from './visible';

/** Functions that colour a text, one for each purpose. If colour is off, they add no colour codes. */
export interface Paint {
  readonly heading: (text: string) => string;
  readonly good: (text: string) => string;
  readonly warning: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly faint: (text: string) => string;
  /** Without colour, it puts ~~ around the text. */
  readonly struck: (text: string) => string;
}

/**
 * Loads chalk only for commands that print coloured text.
 * @param codes the colour codes of this process, or undefined without colour
 */
export async function loadPaint(codes: ColourCodes | undefined): Promise<Paint> {
  if (!codes) return { heading: plain, good: plain, warning: plain, bad: plain, faint: plain, struck: withTildes };
  const { Chalk } = await import('chalk');
  const chalk = new Chalk({ level: 1 }); // 16 colours
  // Each sample is the letter x between an opening and a closing colour code. `withMark` adds a random number to both
  // codes. Only codes with this number reach the terminal, so that a user's data cannot contain working colour codes.
  const style = (sample: string) => {
    const [open = '', close = ''] = sample.split('x').map((code) => codes.withMark(code));
    return (text: string) => open + text + close;
  };
  return {
    heading: style(chalk.bold('x')),
    good: style(chalk.green('x')),
    warning: style(chalk.yellow('x')),
    bad: style(chalk.red('x')),
    faint: style(chalk.dim('x')),
    struck: style(chalk.strikethrough('x')),
  };
}

const plain = (text: string) => text;
const withTildes = (text: string) => `~~${text}~~`;
