import { accidentSentences } from './accidents';
import { addressSentences } from './addresses';
import { apiSentences } from './api';
import { changeSentences } from './changes';
import { checkSentences } from './checks';
import { clusterHelpSentences } from './clusterHelp';
import { commandSentences } from './commands';
import { composeSentences } from './compose';
import { composeAdviceSentences } from './composeAdvice';
import { containerSentences } from './containers';
import { copySentences } from './copy';
import { dockerSentences } from './docker';
import { drillSentences } from './drills';
import { effectSentences } from './effects';
import { engineSentences } from './engine';
import { examSentences } from './exams';
import { explainSentences } from './explain';
import { fileErrorSentences } from './fileErrors';
import { fileSentences } from './files';
import { findingSentences } from './findings';
import { firstGuessSentences } from './firstGuesses';
import { harmSentences } from './harm';
import { helpSentences } from './help';
import { labSentences } from './lab';
import { labQualitySentences } from './labQuality';
import { learnSentences } from './learn';
import { lintSentences } from './lint';
import { metricSentences } from './metrics';
import { nodeSentences } from './nodes';
import { operatorSentences } from './operator';
import { pageSentences } from './page';
import { practiceSentences } from './practice';
import { practiceVerdictSentences } from './practiceVerdict';
import { realClusterSentences } from './realCluster';
import { reasonTexts } from './reasons';
import { recordedLabSentences } from './recordedLabs';
import { recordSentences } from './records';
import { rehearsalSentences } from './rehearse';
import { repairSentences } from './repair';
import { replicationSentences } from './replication';
import { reportSentences } from './report';
import { scriptSentences } from './scripts';
import { serverSentences } from './servers';
import { shareSentences } from './share';
import { siteSentences } from './site';
import { siteStorageSentences } from './siteStorage';
import { slipSentences } from './slips';
import { statusSentences } from './status';
import { storySentences } from './story';
import { terminalSentences } from './terminal';
import { testReportSentences } from './testReport';
import { toleranceSentences } from './tolerance';
import { toolLimitSentences } from './toolLimits';
import { toolReasonSentences } from './toolReasons';
import { tourSentences } from './tour';
import { verdictSentences } from './verdicts';
import { viewSentences } from './views';
import { windowsPathSentences } from './windowsPath';
import { windowsShellSentences } from './windowsShell';
import { zooKeeperSentences } from './zooKeeper';
import { zooKeeperFailureSentences } from './zooKeeperFailure';

/** Every sentence that exists in two languages: the English one is the key, the Korean one the value. */
export const korean = {
  ...addressSentences,
  ...apiSentences,
  ...replicationSentences,
  ...storySentences,
  ...reasonTexts,
  ...checkSentences,
  ...explainSentences,
  ...findingSentences,
  ...toolLimitSentences,
  ...toolReasonSentences,
  ...slipSentences,
  ...harmSentences,
  ...labSentences,
  ...learnSentences,
  ...reportSentences,
  ...practiceSentences,
  ...practiceVerdictSentences,
  ...drillSentences,
  ...engineSentences,
  ...examSentences,
  ...commandSentences,
  ...copySentences,
  ...tourSentences,
  ...terminalSentences,
  ...windowsPathSentences,
  ...windowsShellSentences,
  ...statusSentences,
  ...recordSentences,
  ...pageSentences,
  ...operatorSentences,
  ...metricSentences,
  ...rehearsalSentences,
  ...toleranceSentences,
  ...changeSentences,
  ...fileSentences,
  ...helpSentences,
  ...clusterHelpSentences,
  ...nodeSentences,
  ...lintSentences,
  ...labQualitySentences,
  ...realClusterSentences,
  ...fileErrorSentences,
  ...repairSentences,
  ...scriptSentences,
  ...testReportSentences,
  ...recordedLabSentences,
  ...serverSentences,
  ...accidentSentences,
  ...zooKeeperSentences,
  ...zooKeeperFailureSentences,
  ...shareSentences,
  ...verdictSentences,
  ...siteSentences,
  ...siteStorageSentences,
  ...composeSentences,
  ...composeAdviceSentences,
  ...containerSentences,
  ...dockerSentences,
  ...firstGuessSentences,
  ...viewSentences,
  ...effectSentences,
} as const;

/** The compiler prints this name for a missing sentence. Without `Extract`, it would list all sentences instead. */
type SentenceWithTranslationInBaseTextKorean = Extract<keyof typeof korean, string>;

/** An English sentence that has a translation. */
export type Sentence = SentenceWithTranslationInBaseTextKorean;
