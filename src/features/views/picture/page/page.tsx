import { render } from 'preact';
import { useEffect, useReducer, useState } from 'preact/hooks';
import { translatorFor } from '../../../../base/text/language';
import type { ActionAnswer, PageAction } from '../actions';
import type { PictureUpdate } from '../feed';
import type { PageStart } from '../pageText';
import { ClusterPicture } from './clusterPicture';
import './page.css';
import { nothingReceived, wholeFilm, withUpdate } from './story';
import { ThemeButton } from './themeButton';

// The script of the page of `kafka-lab web`, and of the file of `kafka-lab timeline --html`.

const start = JSON.parse(document.getElementById('told')!.textContent!) as PageStart;
const translate = translatorFor(start.language);

/** The URL of a request to the server. It repeats the query of the page's own address, which has the access token. */
const requestUrl = (path: string) => `${path}${location.search}`;

/** Returns undefined if the server ran no command, or has ended. */
async function postAction(action: PageAction): Promise<ActionAnswer | undefined> {
  const response = await fetch(requestUrl('/act'), { method: 'POST', body: JSON.stringify(action) }).catch(() => {});
  return (response?.ok && ((await response.json()) as ActionAnswer | null)) || undefined;
}

function LivePage({ canAct }: { readonly canAct: boolean }) {
  const [received, receive] = useReducer(withUpdate, nothingReceived);
  const [isConnected, setConnected] = useState(true);
  useEffect(() => {
    const events = new EventSource(requestUrl('/events'));
    for (const name of ['present', 'past'])
      events.addEventListener(name, ({ data }) => receive({ name, data: JSON.parse(data) } as PictureUpdate));
    events.onopen = () => setConnected(true);
    events.onerror = () => setConnected(false);
    return () => events.close();
  }, []);
  return (
    <ClusterPicture
      received={received}
      translate={translate}
      runAction={canAct && isConnected ? postAction : undefined}
      isLive
      isWholePage
    >
      {!isConnected && (
        <span class="chip bad" role="alert">
          {translate(['kafka-lab web has ended'])}
        </span>
      )}
      <ThemeButton />
    </ClusterPicture>
  );
}

render(
  <>
    <h1>Kafka Lab</h1>
    {start.kind === 'live' ? (
      <LivePage canAct={start.canAct} />
    ) : (
      <ClusterPicture received={wholeFilm(start.parts)} translate={translate} isLive={false} isWholePage>
        <ThemeButton />
      </ClusterPicture>
    )}
  </>,
  document.getElementById('page')!,
);
