// What is sent in place of a camera or microphone that is off or missing, so that either can be turned on without connecting anew.

let picture;
let sound;

/** It is painted again and again: of a picture that stands still, who comes later would be sent the last seconds of the camera. */
export function black() {
  if (!picture) {
    const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 360 });
    const paint = () => canvas.getContext('2d').fillRect(0, 0, canvas.width, canvas.height);
    paint();
    setInterval(paint, 250);
    [picture] = canvas.captureStream().getVideoTracks();
  }
  return picture;
}

export function silence() {
  sound ??= new AudioContext().createMediaStreamDestination().stream.getAudioTracks()[0];
  return sound;
}
