import type { Message } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';
import { askToReplaceCluster } from '../files/transfers';
import { engine } from '../page/engineClient';
import { showNotice } from '../page/notices';
import { translate } from '../page/preferences';
import { activePlace, runInTerminal } from '../terminal/page/openTerminals';
import { Command, RunButton } from './commands';
import { CourseCard } from './course';
import type { OwnCluster } from './lesson';
import { storyInit, storyLine, storySetUp } from './story';
import { CourseFoldersOffer } from './storyView';

/** One thing to type on a cluster that is not in the story, and the way into the labs. */
export function Welcome({ cluster }: { readonly cluster: OwnCluster }) {
  const [text, command] = suggestionFor(cluster);
  const { detourLength = 0 } = cluster;
  return (
    <div class="site-guide-text site-stack site-welcome">
      <h3 tabIndex={-1}>{translate(['A Kafka cluster that you may break'])}</h3>
      {detourLength > 0 && (
        <div class="site-actions">
          <RunButton
            command={shellLine`kafka-lab undo ${detourLength}`}
            label={['Undo, and go back to the story']}
            look="primary"
          />
        </div>
      )}
      <p>{translate(text)}</p>
      <Command command={command} />
      <CourseCard />
      {!cluster.isFromLink && (
        <>
          <div class="site-actions">
            <button type="button" onClick={startStory}>
              {translate(['Lose a record in one minute'])}
            </button>
          </div>
          <CourseFoldersOffer />
        </>
      )}
    </div>
  );
}

function suggestionFor({ hasCluster, isFromLink }: OwnCluster): readonly [text: Message, command: string] {
  if (!hasCluster) return [['You have no cluster of your own. Create one:'], 'kafka-lab init'];
  if (isFromLink)
    return [['This cluster came with a link. This command shows its state and its problems:'], 'kafka-lab status'];
  return [['This cluster is yours, so try what you like. This command shows its state:'], 'kafka-lab status'];
}

/** Asks first. Then it keeps the user's cluster as a snapshot, and replaces it by the story's. */
async function startStory(): Promise<void> {
  const safeguard = await engine().files.safeguard(activePlace.value);
  if (!safeguard.ok) return showNotice({ kind: 'problem', text: safeguard.error });
  askToReplaceCluster(safeguard.value, {
    title: ['Lose a record in one minute'],
    text: ['The story begins on a new cluster.'],
    label: ['Begin the story'],
    words: storyInit.split(' '),
    onStart: async (outcome) => (await outcome) && runInTerminal(storyLine(storySetUp)),
  });
}
