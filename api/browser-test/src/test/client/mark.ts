// A processor that works in every browser, and the receiver's check that no frame has bypassed it.

import type { Processor } from 'starling-client';

/** Paints the left half magenta. */
export const mark: Processor = async (track, { signal }) => {
  const video = Object.assign(document.createElement('video'), { muted: true, srcObject: new MediaStream([track]) });
  const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 180 });
  const context = canvas.getContext('2d') as CanvasRenderingContext2D;
  context.fillStyle = '#f0f';
  await video.play();
  const timer = setInterval(() => {
    context.drawImage(video, 0, 0, 320, 180);
    context.fillRect(0, 0, 160, 180);
  }, 100);
  signal.onabort = () => clearInterval(timer);
  return canvas.captureStream().getVideoTracks()[0];
};

/** Counts the shown frames. Black ones stand in for a camera that is off. */
export function countFrames(video: HTMLVideoElement, counts: { marked: number; raw: number }): void {
  const context = new OffscreenCanvas(4, 4).getContext('2d', { willReadFrequently: true }) as OffscreenCanvasRenderingContext2D;
  const count = () => {
    context.drawImage(video, 0, 0, 4, 4);
    const [red, green, blue] = context.getImageData(0, 2, 1, 1).data;
    if (red > 180 && green < 80 && blue > 180) {
      counts.marked++;
    } else if (red + green + blue > 30) {
      counts.raw++;
    }
    video.requestVideoFrameCallback(count);
  };
  video.requestVideoFrameCallback(count);
}
