import { render } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ActionAnswer, PageAction } from '../cli/picture/actions';
import type { FilmPart } from '../cli/picture/film';
import type { Scene } from '../cli/picture/scene';
import { Bar } from './bar';
import { Beside } from './beside';
import { Houses } from './houses';
import { Monitor } from './monitor';
import './page.css';
import { usePlaying } from './playing';
import { start, tell } from './start';
import { noStory, type Story, sceneAt, withNextPart } from './story';
import { Timeline } from './timeline';

/** The URL of a request to the server. It contains the token from the page's own address. */
const asking = (path: string) => `${path}${location.search}`;

/** The cluster as the server sends it. A page without a server has the whole story from the start. */
function useCluster(): { scene: Scene | null | undefined; story: Story; isHeard: boolean } {
  // Undefined before the first answer, null without a cluster.
  const [scene, setScene] = useState<Scene | null>();
  const [story, setStory] = useState(() =>
    start.kind === 'film' ? start.parts.reduce(withNextPart, noStory) : noStory,
  );
  const [isHeard, setHeard] = useState(true);
  useEffect(() => {
    if (start.kind === 'film') return undefined;
    const events = new EventSource(asking('/events'));
    events.addEventListener('present', ({ data }) => {
      setHeard(true);
      setScene(JSON.parse(data) as Scene | null);
    });
    events.addEventListener('past', ({ data }) => {
      const part = JSON.parse(data) as FilmPart;
      setStory((before) => withNextPart(before, part));
    });
    events.onerror = () => setHeard(false);
    return () => events.close();
  }, []);
  return {
    scene: start.kind === 'film' ? sceneAt(story, story.frames.length - 1) : scene,
    story,
    isHeard,
  };
}

function Page() {
  const { scene: present, story, isHeard } = useCluster();
  const { at, go, isPlaying, play } = usePlaying(story.frames.length);
  const [answer, setAnswer] = useState<ActionAnswer>();
  const [said, setSaid] = useState('');
  const isBusy = useRef(false);
  const past = useMemo(() => (at === undefined ? undefined : sceneAt(story, at)), [story, at]);
  const scene = past ?? present;
  const canAct = start.kind === 'live' && start.canAct && at === undefined;

  const act = async (action: PageAction) => {
    if (isBusy.current) return;
    isBusy.current = true;
    try {
      const response = await fetch(asking('/act'), { method: 'POST', body: JSON.stringify(action) });
      if (response.ok) setAnswer((await response.json()) as ActionAnswer);
    } finally {
      isBusy.current = false;
    }
  };

  // The element under the pointer or with the focus is described at the foot of the page.
  useEffect(() => {
    const say = ({ target }: Event) => {
      const found = target instanceof Element ? target.closest<HTMLElement>('[data-says]') : null;
      setSaid(found?.dataset.says ?? '');
    };
    document.addEventListener('pointerover', say);
    document.addEventListener('focusin', say);
    return () => {
      document.removeEventListener('pointerover', say);
      document.removeEventListener('focusin', say);
    };
  }, []);

  if (!scene)
    return (
      <p class="nothing">
        {tell([
          scene === undefined
            ? 'Loading the cluster...'
            : 'There is no cluster here. Create one with kafka-lab init. It then appears here.',
        ])}
      </p>
    );
  const moment = at ?? story.frames.length - 1;
  return (
    <div class={at === undefined ? 'page' : 'page past'}>
      <Bar
        scene={scene}
        isLive={at === undefined && start.kind === 'live'}
        isHeard={isHeard}
        act={canAct ? act : undefined}
      />
      <Houses scene={scene} story={story} moment={moment} act={canAct ? act : undefined} />
      <Beside scene={scene} story={story} moment={moment} act={canAct ? act : undefined} />
      <Monitor scene={scene} story={story} moment={moment} />
      <Timeline
        story={story}
        at={at}
        go={go}
        isPlaying={isPlaying}
        play={play}
        isLive={start.kind === 'live'}
        said={said}
        answer={answer}
      />
    </div>
  );
}

render(<Page />, document.getElementById('page')!);
