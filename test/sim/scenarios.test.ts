import { join } from 'node:path';
import { testScenarios } from '../scenarioFiles';
import { ClusterPlayer } from './clusterPlayer';

testScenarios(join(import.meta.dirname, 'scenarios'), () => new ClusterPlayer());
