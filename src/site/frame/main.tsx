import { render } from 'preact';
import { engine } from '../page/engineClient';
import { Frame } from './frame';

engine();
render(<Frame />, document.getElementById('page')!);
