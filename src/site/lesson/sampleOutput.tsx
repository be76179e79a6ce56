import { narrowColumns } from './narrowColumns';

/** The elements for a longer text would make the page slow. A stranger's lab can contain such a text. */
const maxLength = 20_000;

/** A longer column is a sentence or a list, which may break anywhere. */
const maxUnbrokenLength = 32;

/** What a lab's command should print. A line that is too long continues below, and breaks between its columns. */
export function SampleOutput({ text }: { readonly text: string }) {
  return (
    <pre class="site-sample" lang="en">
      {text.length > maxLength ? text : narrowColumns(text).map((line, index) => <Line key={index} text={line} />)}
    </pre>
  );
}

function Line({ text }: { readonly text: string }) {
  const isUnbroken = (part: string) => part.trim() !== '' && part.length <= maxUnbrokenLength;
  return (
    <span>
      {text.split(/( {2,})/).map((part, index) => (isUnbroken(part) ? <span key={index}>{part}</span> : part))}
      {'\n'}
    </span>
  );
}
