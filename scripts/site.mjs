// npm run site: writes the browser version into the folder site, or into the folder that the argument names.
import { resolve } from 'node:path';
import { writeSite } from './site/writeSite.mjs';

const folder = process.argv[2] ?? 'site';
await writeSite(resolve(folder));
console.log(`Wrote the site into ${folder}. Its file kafka-lab.html also works alone.`);
