import { expect, test } from 'vitest';
import { inlineRichText, richText } from '../../../src/site/lesson/richText';

test('Markdown becomes a tree of elements', () => {
  expect(richText('A **leader** &amp; `a < b`\n\n3. one\n4. two\n\n```\nx\ty\n```')).toEqual([
    {
      tag: 'p',
      children: ['A ', { tag: 'strong', children: ['leader'] }, ' & ', { tag: 'code', children: ['a < b'] }],
    },
    {
      tag: 'ol',
      start: 3,
      children: [
        { tag: 'li', children: ['one'] },
        { tag: 'li', children: ['two'] },
      ],
    },
    { tag: 'pre', children: ['x\ty'] },
  ]);
});

test('HTML is dropped, and links and images are text', () => {
  expect(richText('<script>document.title = 1</script>')).toEqual([]);
  const text = inlineRichText('<img src=x>[a](javascript:b) ![c](d.png)');
  expect(text.join('')).toBe('a (javascript:b) c');
});

test('a command in a text cannot press Enter or control the terminal', () => {
  expect(inlineRichText('`kafka-lab status\u001b[2K\u0003`')).toEqual([
    { tag: 'code', children: ['kafka-lab status\\x1b[2K\\x03'] },
  ]);
});

test('Markdown that is nested too deeply is refused', () => {
  expect(() => richText(`${'> '.repeat(500)}x`)).toThrow('nested more than 100 levels');
});
