// A React application of the packed starling-client. ClientTest renders it with one set of options after another.

import { createElement, StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { useRoom, Video } from 'starling-client/react';

const root = createRoot(document.body.appendChild(document.createElement('main')));
const { mediaDevices } = navigator;
const getUserMedia = mediaDevices.getUserMedia.bind(mediaDevices);

function Call(options) {
  window.room = useRoom(options);
  return createElement(Video, { track: window.room.local.camera });
}

window.opened = 0;
mediaDevices.getUserMedia = (constraints) => {
  window.opened++;
  return getUserMedia(constraints);
};
window.render = (options) => root.render(createElement(StrictMode, {}, createElement(Call, options)));
