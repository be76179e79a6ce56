import { withoutUrlLogins } from '../../../../base/secrets/storedSettings';
import { storedShellLines, storedWords } from '../../../../base/secrets/storedWords';
import { commandNameIn } from '../../../../base/text/commandNames';
import { simpleCommandsOf } from '../../../../base/text/typedWords';

/** Such as `DB_PASSWORD=x`, `password="x"` in a JAAS line, or `"token": "x"`. */
const namedSecret = /(?:pass(?:word|wd|phrase)?|secret|token|credentials?|_key)[\\"']*\s*[=:]\s*\S|PRIVATE KEY/i;

/** The shell's variables and the data of other programs are no settings of Kafka, whose names have a dot. */
const otherAssignment = /^\w+=/;

/** Whether a line of a shell has something that the cluster's file would hide, or that is named like a secret. */
export function mayHaveSecret(line: string): boolean {
  if (namedSecret.test(line) || storedShellLines([], line) !== line) return true;
  return simpleCommandsOf(line).some((typed) => {
    const [program, ...others] = typed.filter(
      (word, at) => !otherAssignment.test(word) || typed[at - 1]?.startsWith('-'),
    );
    const words = [commandNameIn(program ?? ''), ...others];
    // An address in a variable may have a login too.
    const values = typed.filter((word) => otherAssignment.test(word)).map((word) => word.replace(otherAssignment, ''));
    return (
      storedWords(words).some((stored, at) => stored !== words[at]) ||
      values.some((value) => withoutUrlLogins(value) !== value)
    );
  });
}
