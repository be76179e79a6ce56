import { replayProfile } from './replayProfile';

replayProfile('4.1-kraft');
