// Sums up Surefire's reports at the end of scripts/test: the slowest classes, each failure with its log, and the totals.
// Arguments: the source tree, the exit code of Maven, the exit code of scripts/lint, the tier.
// If TEST_RESULTS names a directory, it also writes the files passed, missed and figures there, for scripts/release check.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const SLOWEST = 10;
// One broken fixture fails hundreds of tests; the later ones are only named.
const DETAILED_FAILURES = 10;
const OUTPUT_LINES = 40;
const LINE_CHARACTERS = 500;
// An assertion can quote a whole statistics report.
const MESSAGE_LINES = 40;
// Among the figures that a trial prints: warnings, and what differs in each run: timestamps, and the ids in raw WebRTC statistics.
const NOISE = /^WARNING: | org\.junit\.|\d-\d\dT\d\d:|\{"id":"/;
const ENTITIES = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

const [root, build, lint, tier] = process.argv.slice(2);
// A named test alone is run with its assertions on real time, which these tiers leave out.
const TIER_OPTIONS = { quick: ' -Dstarling.timing=false', ci: ' --ci' };

function modules() {
  return [...readFileSync(join(root, 'pom.xml'), 'utf8').matchAll(/<module>(.*?)<\/module>/g)].map(([, name]) => name);
}

function attribute(tag, name) {
  const value = new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1] ?? '';
  return value.replace(/&(?:#(\d+)|(\w+));/g, (whole, code, word) => (code ? String.fromCodePoint(code) : ENTITIES[word] ?? whole));
}

/** The text of every child element with one of these names. Surefire writes it as CDATA sections. */
function texts(xml, names) {
  return [...xml.matchAll(new RegExp(`<(${names})\\b[^>]*>\\s*<!\\[CDATA\\[(.*?)\\]\\]>\\s*</\\1>`, 'gs'))]
    .map(([, , text]) => text.replaceAll(']]><![CDATA[', '').trimEnd());
}

function readSuite(module, directory, file) {
  const xml = readFileSync(join(directory, file), 'utf8');
  const head = /<testsuite\s[^>]*>/.exec(xml)?.[0] ?? '';
  const number = (name) => Number(attribute(head, name).replaceAll(',', ''));
  const name = attribute(head, 'name');
  const output = join(directory, `${name}-output.txt`);
  const printed = () => (existsSync(output) ? readFileSync(output, 'utf8').trimEnd() : '');
  const cases = xml.split(/(?=<testcase\s)/).slice(1);
  const passed = cases.filter((test) => !/^<testcase[^>]*>\s*<(failure|error|skipped)\b/.test(test)).map((test) => attribute(test, 'name'));
  const failures = cases.filter((test) => /^<testcase[^>]*>\s*<(failure|error)\b/.test(test)).map((test) => ({
    module,
    suite: name,
    test: attribute(test, 'name'),
    trace: texts(test, 'failure|error').join('\n'),
    // What a fixture printed before the first test belongs to no test.
    output: texts(test, 'system-out|system-err').join('\n') || printed(),
  }));
  const counts = { tests: number('tests'), failed: number('failures') + number('errors'), skipped: number('skipped') };
  return { module, name, seconds: number('time'), ...counts, passed, failures, printed };
}

function readSuites() {
  return modules().flatMap((module) => {
    const directory = join(root, module, 'target/surefire-reports');
    const files = existsSync(directory) ? readdirSync(directory).sort() : [];
    return files.filter((file) => /^TEST-.*\.xml$/.test(file)).map((file) => readSuite(module, directory, file));
  });
}

/** Without the frames of libraries, and with each message cut to its first lines. */
function shorten(trace) {
  const ours = trace.split('\n').filter((line) => !/^\s+(at (?!starling\.)|\.\.\. \d+ more)/.test(line)).join('\n');
  return ours.split(/\n(?=\s+at |\s+Suppressed: |Caused by: )/).flatMap((part) => part.split('\n').slice(0, MESSAGE_LINES));
}

function printFailure({ module, suite, test, trace, output }, index) {
  console.log(`\nFAILED ${suite} ${test}`);
  if (index >= DETAILED_FAILURES) {
    return;
  }
  const log = output ? ['The last lines that it printed:', ...output.split('\n').slice(-OUTPUT_LINES)] : [];
  for (const line of [...shorten(trace), ...log]) {
    console.log(`    ${line.slice(0, LINE_CHARACTERS)}`);
  }
  const method = /^\w+/.exec(test)?.[0];
  console.log(`    Again: scripts/test${TIER_OPTIONS[tier] ?? ''} -pl ${module} -am '-Dtest=${suite}${method ? `#${method}` : ''}'`);
}

/** Class#method[case], without package and parameter types. */
function shortName(suite, test) {
  return suite.replace(/.*\./, '') + (test ? `#${test.replace(/\(.*\)/, '')}` : '');
}

/** Only the browser tests print nothing but figures; the other modules' output has the logs of their nodes. */
function figures({ module, name, printed }) {
  const lines = module === 'api/browser-test' ? printed().split('\n') : [];
  return lines.filter((line) => /\d/.test(line) && !NOISE.test(line)).map((line) => `${shortName(name)}: ${line.slice(0, LINE_CHARACTERS)}`);
}

function writeResults(directory, suites, otherFailures) {
  const write = (file, lines) => writeFileSync(join(directory, file), lines.map((line) => `${line}\n`).join(''));
  write('passed', suites.flatMap(({ name, passed }) => passed.map((test) => shortName(name, test))));
  write('missed', [...suites.flatMap(({ failures }) => failures.map(({ suite, test }) => shortName(suite, test))), ...otherFailures]);
  write('figures', suites.flatMap(figures));
}

const suites = readSuites();
const sum = (field) => suites.reduce((total, suite) => total + suite[field], 0);

console.log('The slowest test classes, in seconds:');
for (const { seconds, name } of [...suites].sort((a, b) => b.seconds - a.seconds).slice(0, SLOWEST)) {
  console.log(`${seconds.toFixed(0).padStart(6)}  ${name}`);
}
suites.flatMap(({ failures }) => failures).forEach(printFailure);

const otherFailures = [
  build !== '0' && 'The build itself failed (see above)',
  build === '0' && sum('tests') === 0 && 'No test ran',
  lint !== '0' && 'The linter or the formatter has findings (see above)',
].filter(Boolean);
otherFailures.forEach((failure) => console.log(`${failure}; counted as one failure.`));
if (process.env.TEST_RESULTS) {
  writeResults(process.env.TEST_RESULTS, suites, otherFailures);
}

const failed = sum('failed') + otherFailures.length;
const skipped = sum('skipped') > 0 ? `, ${sum('skipped')} skipped` : '';
console.log(`${sum('tests') - sum('failed') - sum('skipped')} passed, ${failed} failed${skipped}`);
process.exitCode = failed > 0 ? 1 : 0;
