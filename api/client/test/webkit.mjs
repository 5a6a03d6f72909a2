// WebKit's rules for playback, gestures and capture, for the fake browser. They were read, not observed. Paths are under Source/ of WebKit/WebKit.

/** WebCore/page/LocalDOMWindow.cpp, defaultTransientActivationDuration. Chromium and Firefox remember a click for playback. */
const ACTIVATION_MS = 5000;

export class WebKit {
  userAgent = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/26.0 Mobile/15E148 Safari/604.1';
  maxTouchPoints = 5;
  lowPowerMode = false;
  /** While it is set, even a new capture is muted (aws/amazon-chime-sdk-js, issue 3238). */
  captureIsStuck = false;
  #world;
  #isInterrupted = false;
  #unlocked = new WeakSet();
  #pausedByInterruption = [];

  constructor(world) {
    this.#world = world;
  }

  get hasGesture() {
    return this.#world.nowMs - this.#world.clickMs < ACTIVATION_MS;
  }

  /** WebCore/html/MediaElementSession.cpp, playbackStateChangePermitted. */
  mayPlay(element) {
    if (this.hasGesture) {
      // WebCore/html/HTMLMediaElement.cpp, removeBehaviorRestrictionsAfterFirstUserGesture: for this element alone.
      this.#unlocked.add(element);
    }
    // The exception for a MediaStream precedes the restrictions, including that of Low Power Mode.
    const isExempt = this.#captures().some(({ muted }) => !muted) || this.#playing().some(({ tagName, muted }) => tagName === 'audio' && !muted);
    return this.#unlocked.has(element) || isExempt || (element.muted && !(this.lowPowerMode && element.tagName === 'video'));
  }

  /** WebCore/platform/audio/PlatformMediaSession.cpp, clientWillBeginPlayback: play() is not refused, but starts nothing. */
  get holdsPlayback() {
    return this.#isInterrupted;
  }

  /** WebCore/html/HTMLMediaElement.cpp, setAudioOutputDevice; WebKit's pull request 45584. It applies even if the id stays the same. */
  get maySelectSpeaker() {
    return this.hasGesture;
  }

  /** WebCore/Modules/mediastream/MediaDevices.cpp, getDisplayMedia. */
  get mayShareScreen() {
    return this.hasGesture;
  }

  /** WebKit/UIProcess/WebPageProxy.cpp, activateMediaStreamCaptureInPage: a new capture unmutes the page's other ones. */
  onCapture() {
    this.#muteCapture(this.captureIsStuck || this.#isInterrupted);
  }

  /** WebKit/UIProcess/WebProcessProxy.cpp, muteCaptureInPagesExcept: the tracks are muted, and do not end. */
  captureInOtherTab() {
    this.#muteCapture(true);
  }

  /** A phone call or Siri. WebCore/platform/audio/PlatformMediaSession.cpp, beginInterruption. */
  beginInterruption() {
    this.#isInterrupted = true;
    this.#pausedByInterruption = this.#playing();
    this.#pausedByInterruption.forEach((element) => element.pause());
    this.#muteCapture(true);
  }

  /**
   * Elements resume only with the system's permission (PlatformMediaSession.cpp, endInterruption; HTMLMediaElement.cpp, mayResumePlayback).
   * Capture can stay muted (aws/amazon-chime-sdk-js, issue 3238).
   */
  endInterruption({ mayResume = false, unmutes = false } = {}) {
    this.#isInterrupted = false;
    this.#pausedByInterruption.forEach((element) => Object.assign(element, { paused: element.paused && !mayResume }));
    this.#muteCapture(!unmutes);
  }

  /** The button of a headset or the lock screen pauses one element. WebCore/html/HTMLMediaElement.cpp, didReceiveRemoteControlCommand. */
  pressPause(element) {
    element.pause();
  }

  #captures() {
    return [...this.#world.open].filter(({ isDevice }) => isDevice);
  }

  #playing() {
    return [...this.#world.open].filter(({ paused }) => paused === false);
  }

  #muteCapture(muted) {
    for (const track of this.#captures().filter((each) => each.muted !== muted)) {
      track.muted = muted;
      queueMicrotask(() => track[muted ? 'onmute' : 'onunmute']?.());
    }
  }
}
