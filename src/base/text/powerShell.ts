/**
 * Quotes a text as one string for PowerShell. The result has only ASCII characters, because PowerShell reads the
 * output of a program in the console's code page.
 */
export function powerShellQuote(text: string): string {
  if (/^[ -~]*$/.test(text)) return `'${text.replaceAll("'", "''")}'`;
  const escaped = text.replace(/["`$]/g, '`$&').replace(/[^ -~]/g, (unit) => `$([char]${unit.charCodeAt(0)})`);
  return `"${escaped}"`;
}
