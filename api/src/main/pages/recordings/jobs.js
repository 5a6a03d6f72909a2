// The jobs of all nodes.

import { time } from './figures.js';
import { call } from './shared/ask.js';
import { byId, h, render } from './shared/dom.js';
import { button, table } from './shared/frame.js';
import { confirmed } from './shared/question.js';
import { t } from './shared/words.js';

const MAX_ROWS = 100;
const STATES = { queued: t('queued'), running: t('running'), succeeded: t('succeeded'), failed: t('failed'), canceled: t('canceled') };

let jobs = [];

export const hasActiveJobs = () => jobs.some((job) => !job.ended_timestamp);

function action({ job_id: id, ended_timestamp: ended }) {
  const [text, question, operation] = ended ? [t('Repeat'), t('Repeat this job?'), 'RetryJob'] : [t('End job'), t('End this job?'), 'CancelJob'];
  return button(text, async () => {
    if (await confirmed(question, id, text)) {
      await call(`Starling_20270101.${operation}`, { job_id: id });
      await lookAtJobs();
    }
  });
}

function row(job) {
  const percent = job.type === 'compose' && job.progress !== undefined ? ` ${job.progress} %` : '';
  const details = [job.stream_url ?? job.file ?? job.playlist, job.error, ...job.missing ?? []].filter(Boolean);
  return {
    key: job.job_id,
    cells: [time(job.created_timestamp), job.type, job.channel_id, job.node_name ?? t('none yet'),
      h('span', { class: job.state === 'failed' && 'warn' }, (STATES[job.state] ?? job.state) + percent),
      details.map((line) => h('div', { class: 'soft' }, line)), action(job)],
  };
}

export async function lookAtJobs() {
  ({ jobs } = await call('Starling_20270101.ListJobs', {}));
  byId('jobs-section').hidden = jobs.length === 0;
  render(byId('jobs'), [table([t('Started'), t('Job'), t('Channel'), t('Runs on'), t('Job state'), t('Notes'), ''], jobs.slice(0, MAX_ROWS).map(row), '')]);
}
