// Builds the package's JavaScript into dist/. With a file name as its argument, builds the module that nodes serve instead, which contains the SDK.

import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const common = { absWorkingDir: fileURLToPath(new URL('.', import.meta.url)), bundle: true, minify: true, format: 'esm', target: 'es2022', logLevel: 'warning' };
const outfile = process.argv[2];

const worker = '../src/main/pages/shared/e2ee-worker.js';
const { outputFiles: [{ text }] } = await build({ ...common, entryPoints: [worker], write: false });
common.define = { WORKER_SOURCE: JSON.stringify(text) };

await build(outfile ? { ...common, entryPoints: ['src/index.ts'], outfile } : {
  ...common,
  entryPoints: { index: 'src/index.ts', react: 'src/react.ts', 'e2ee-worker': worker, 'e2ee-source': 'src/e2ee-source.ts' },
  external: ['sora-js-sdk', 'react', './index.js', './e2ee-source.js'],
  outdir: 'dist',
  sourcemap: true,
});
