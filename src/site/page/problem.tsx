import type { Phrase } from '../../base/text/phrase';
import { translate } from './preferences';

/** Why something failed. Screen readers read it aloud when it appears. */
export function Problem({ text }: { readonly text: Phrase | undefined }) {
  if (text === undefined) return null;
  return (
    <p role="alert" class="site-failure">
      {translate(text)}
    </p>
  );
}
