import { useEffect, useState } from 'preact/hooks';
import type { Scene } from '../scene';
import { healthOf } from './health';
import type { Story } from './story';
import { useTranslate } from './translation';

/** One command may cause several updates. A screen reader should read only the last one. */
const quietMs = 600;
const maxEvents = 2;

/** Tells a screen reader the latest events and the cluster's problems, whenever they change. */
export function Announcer({ scene, story }: { readonly scene: Scene | undefined; readonly story: Story }) {
  const translate = useTranslate();
  const frame = story.frames.findLast(({ headline }) => headline !== '');
  const health = scene ? healthOf(scene).map(({ text }) => translate(text)) : [];
  const events = frame?.events.slice(0, maxEvents).map(({ subject, what }) => `${subject}: ${what}`) ?? [];
  const text = [events.join('; ').replaceAll(' -> ', ' → ') || (frame?.headline ?? ''), health.join(', ')]
    .filter((part) => part !== '')
    .join('. ');
  const [announced, setAnnounced] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setAnnounced(text), quietMs);
    return () => clearTimeout(timer);
  }, [text]);
  return (
    <p class="unseen announcer" aria-live="polite" aria-atomic="true">
      {scene && announced}
    </p>
  );
}
