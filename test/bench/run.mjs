// npm run bench: the benchmarks. Without a name, it measures the commands.
import { runListedTool } from '../toolList.mjs';

const benchmarks = {
  commands: { file: 'bench/bench.mjs', description: 'compares commands with minimal programs' },
  load: { file: 'bench/load.mjs', description: 'watches a writer with a live clock for ten minutes' },
  labs: { file: 'bench/labs.mjs', description: 'measures lab check, lab hint and the prompt of a lab' },
  scripts: { file: 'bench/scripts.mjs', description: 'compares kafka-lab test with bash, and measures its memory' },
  failure: { file: 'bench/failure.mjs', description: 'measures the pause of a writer whose leader fails' },
  moves: { file: 'bench/moves.mjs', description: 'measures a jump of the clock while 1,000 partitions move' },
  producer: { file: 'bench/producer.ts', description: 'measures the load tool, also against a fetched Kafka' },
  'big-load': { file: 'bench/bigLoad.mjs', description: 'measures a load of 1 GB, and the commands after it' },
  scale: { file: 'bench/scale.ts', description: 'measures every command with 100,000 partitions' },
  'long-work': { file: 'bench/longWork.ts', description: 'measures a long history, a long text and a large class' },
  report: { file: 'bench/report.ts', description: 'measures the report that a terminal gets after a change' },
  views: { file: 'bench/views.ts', description: 'measures explain and ledger, also with a million records at risk' },
  tolerance: { file: 'bench/tolerance.ts', description: 'measures the search for accidents' },
  site: { file: 'bench/site.ts', description: "measures the page's size and speed; needs Chromium" },
  copy: { file: 'oracle/benchCopy.ts', description: 'measures init --like and rehearse with 100,000 partitions' },
  wire: { file: 'oracle/benchWire.ts', description: 'compares kafka-lab serve with a real cluster; needs JDK 17' },
};

runListedTool('bench', benchmarks, process.argv.length > 2 ? process.argv.slice(2) : ['commands']);
