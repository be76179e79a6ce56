import { engine } from '../page/engineClient';

engine();
