import type { ComponentChildren } from 'preact';

/** The elements for a longer text would make the page slow. A link can contain such a text. */
const maxLength = 20_000;

/** A browser would end a line at each hyphen, also inside an option such as --describe. */
export function unbrokenWords(text: string): ComponentChildren {
  if (text.length > maxLength) return text;
  return text.split(/(\s+|,)/).map((word, index) =>
    /\S-|-\S/.test(word) ? (
      <span key={index} class="site-word">
        {word}
      </span>
    ) : (
      word
    ),
  );
}
