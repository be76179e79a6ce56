import type { ComponentChildren } from 'preact';

/** A browser would end a line at each hyphen, also inside an option such as --describe. */
export function unbrokenWords(text: string): ComponentChildren {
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
