import type { Message } from '../../base/text/phrase';
import { useObservable } from '../page/observable';
import { rememberedChoice, translate } from '../page/preferences';
import { onCommandEnd } from '../terminal/page/openTerminals';
import { Command } from './commands';
import { NextLab } from './course';

type Suggestion = readonly [text: Message, command: string];

const suggestions: readonly Suggestion[] = [
  [
    ['Ask the cluster about its topics. Click the command, then press Enter:'],
    'kafka-topics --bootstrap-server localhost:9092 --describe',
  ],
  [['Now stop a broker, and watch the picture. Another broker takes over its partition:'], 'kafka-lab broker stop 2'],
  [['This cluster is yours, so try what you like. This command shows its state:'], 'kafka-lab status'],
];

const withoutCluster: Suggestion = [['You have no cluster of your own. Create one:'], 'kafka-lab init'];

const suggestionIndex = rememberedChoice('suggestion', [...suggestions.keys()], 0);

onCommandEnd(({ line }) => {
  // After a command of kafka-lab, the cluster may have no running broker 2. The last suggestion fits every cluster.
  if (line.includes('kafka-lab')) suggestionIndex.set(suggestions.length - 1);
  else if (suggestionIndex.value === 0) suggestionIndex.set(1);
});

/** Whether the user has never run a command. */
export function isNewcomer(): boolean {
  return suggestionIndex.value === 0;
}

/** One thing to type. After the first command, the way into the labs follows. */
export function Welcome({ hasCluster }: { readonly hasCluster: boolean }) {
  const index = useObservable(suggestionIndex);
  const [text, command] = hasCluster ? suggestions[index]! : withoutCluster;
  return (
    <div class="site-guide-text site-stack site-welcome">
      <h3 tabIndex={-1}>{translate(['A Kafka cluster that you may break'])}</h3>
      {index === 0 && (
        <p>
          {translate([
            "Simulated brokers run in this tab. Kafka's own commands work here, and print what the real ones print.",
          ])}
        </p>
      )}
      <p>{translate(text)}</p>
      <Command command={command} />
      {index > 0 && (
        <div class="site-card site-stack">
          <h4>{translate(['Learn how Kafka keeps data safe'])}</h4>
          <p>{translate(['The labs of the core path guide you step by step, and check your work.'])}</p>
          <div class="site-actions">
            <NextLab />
          </div>
        </div>
      )}
    </div>
  );
}
