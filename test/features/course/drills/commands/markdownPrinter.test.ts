import { expect, test } from 'vitest';
import { MarkdownPrinter } from '../../../../../src/features/course/drills/commands/markdownPrinter';
import { richText } from '../../../../../src/site/lesson/richText';

const textOf = (node) => (typeof node === 'string' ? node : node.children.map(textOf).join(''));

test("a learner's words stay text in paragraphs, tables and indented lines", async () => {
  const words = '__consumer_offsets *a* | <b> ``` [x](y) &lt; \\';
  const printer = await MarkdownPrinter.create('en');
  printer.lines(words, '', `  ${words}`, '    ```');
  printer.table(['head'], [[words]]);
  printer.commands(['kafka-lab status', 'echo `date`']);
  expect(richText(printer.text()).map((node) => [node.tag, textOf(node)])).toEqual([
    ['p', words],
    ['pre', `${words}\n  \`\`\``],
    ['table', `head${words}`],
    ['p', 'kafka-lab status'],
    ['pre', 'echo `date`'],
  ]);
});
