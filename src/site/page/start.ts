import { language } from './preferences';
import { loadSentences } from './sentences';

// The page's script begins here, so that no text is shown before its translation has arrived.
loadSentences(language.value).then(() => import('../frame/main'));
