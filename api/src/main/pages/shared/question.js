// A question before what cannot be taken back.

import { h } from './dom.js';
import { t } from './words.js';

/**
 * Whether the answer is yes. Escape says no, and so does the key that has opened it, if it is pressed twice.
 *
 * @param fields what there is to choose
 */
export function confirmed(question, consequence, yes, ...fields) {
  const dialog = h('dialog', { role: 'alertdialog', 'aria-labelledby': 'question', 'aria-describedby': 'consequence' },
    h('form', { method: 'dialog' }, h('h2', { id: 'question' }, question), h('p', { id: 'consequence' }, consequence), fields,
      h('div', { class: 'answers' }, h('button', { value: 'no', autofocus: '' }, t('Cancel')), h('button', { value: 'yes', class: 'danger' }, yes))));
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'yes');
    });
  });
}
