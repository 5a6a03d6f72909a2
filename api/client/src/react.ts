'use client';

import {
  createContext, createElement, type ReactElement, type ReactNode, useCallback, useContext, useEffect, useInsertionEffect, useMemo, useRef, useState,
  useSyncExternalStore, type VideoHTMLAttributes,
} from 'react';
import { AutoJoin } from './autojoin.js';
import { type Participant, Room, type RoomEvents, type RoomOptions, StarlingError, type Track, watchLevel } from './index.js';

const RoomContext = createContext<Room | undefined>(undefined);

function useLatest<T>(value: T): { current: T } {
  const latest = useRef(value);
  useEffect(() => {
    latest.current = value;
  });
  return latest;
}

/**
 * Returns a room that is joined while the component is mounted and `join` is true. A failure is in `room.error`.
 * Another `url`, `channel`, `role`, `clientId` or secret makes a new room, in which the devices stay off and selected as they were.
 */
export function useRoom(options: RoomOptions, join = true): Room {
  const committed = useRef<Room | undefined>(undefined);
  const key = JSON.stringify([options.url, options.channel, options.role, options.clientId, options.encryption]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the options are a new object in each render
  const [room, autoJoin] = useMemo(() => {
    const next = new Room(options);
    next.takeOver(committed.current);
    return [next, new AutoJoin(next, options)] as const;
  }, [key]);
  // The user can mute between a transition's render and its commit. This kind of effect runs before any of the application's.
  useInsertionEffect(() => {
    room.takeOver(committed.current);
    committed.current = room;
  }, [room]);
  useEffect(() => () => void room.leave(), [room]);
  useEffect(() => {
    if (!join) {
      return undefined;
    }
    autoJoin.start();
    return () => autoJoin.stop();
  }, [autoJoin, join]);
  useEffect(() => autoJoin.update(options));
  return room;
}

/** Gives the room to the hooks below it. */
export function RoomProvider({ room, children }: { room: Room; children?: ReactNode }): ReactElement {
  return createElement(RoomContext.Provider, { value: room }, children);
}

/** Returns the room of the nearest `RoomProvider`, unless one is passed. */
export function useRoomContext(room?: Room): Room {
  const provided = useContext(RoomContext);
  if (!room && !provided) {
    throw new StarlingError('invalid-call', 'a hook has no room (expected: a RoomProvider above it, or the room as an argument)');
  }
  return (room ?? provided) as Room;
}

/** Renders again when the selected value changes. The selector must return an existing value, not a new object or array. */
export function useRoomValue<T>(room: Room, select: (room: Room) => T): T {
  const read = () => select(room);
  return useSyncExternalStore(useCallback((onChange) => room.on('change', onChange), [room]), read, read);
}

/** Returns the remote participants, and renders again when any of them or their tracks changes. */
export function useParticipants(room?: Room): readonly Participant[] {
  return useRoomValue(useRoomContext(room), ({ participants }) => participants);
}

/** Returns the remote participants: those who speak in the order in which they began, then the most recent speakers, then the rest. */
export function useSpeakers(room?: Room): readonly Participant[] {
  const participants = useParticipants(room);
  return useMemo(() => [...participants].sort((a, b) => Number(b.speaking) - Number(a.speaking)
    || (a.speaking ? 1 : -1) * (a.speakingChangedMs - b.speakingChangedMs)), [participants]);
}

/** Returns the level of an audio track, from 0 to 1. It renders up to ten times a second, so use it in a small component. */
export function useAudioLevel(track: Track): number {
  const [level, setLevel] = useState(0);
  useEffect(() => {
    setLevel(0);
    return watchLevel(track, setLevel);
  }, [track]);
  return level;
}

export interface Devices {
  /** Empty until the user has allowed a device. */
  devices: MediaDeviceInfo[];
  selected: string;
  /** It never rejects: a failure is an `error` event of the room. */
  select(deviceId: string): Promise<void>;
}

/** Lists the cameras, microphones or speakers, and follows those that are plugged in or allowed later. */
export function useDevices(source: 'camera' | 'microphone' | 'speaker', room?: Room): Devices {
  const current = useRoomContext(room);
  const [all, setAll] = useState<MediaDeviceInfo[]>([]);
  const open = useRoomValue(current, ({ local }) => `${local.camera.available} ${local.microphone.available}`);
  const selected = useRoomValue(current, ({ local, speaker }) => (source === 'speaker' ? speaker : local[source].deviceId));
  // biome-ignore lint/correctness/useExhaustiveDependencies: browsers list more once a device is open, and fire no event for that
  useEffect(() => {
    const { mediaDevices } = navigator;
    const ended = new AbortController();
    const list = () => mediaDevices?.enumerateDevices().then((devices) => ended.signal.aborted || setAll(devices), () => {});
    mediaDevices?.addEventListener('devicechange', list, { signal: ended.signal });
    void list();
    return () => ended.abort();
  }, [open]);
  return useMemo(() => ({
    devices: all.filter(({ kind, deviceId }) => deviceId && kind === { camera: 'videoinput', microphone: 'audioinput', speaker: 'audiooutput' }[source]),
    selected,
    async select(deviceId) {
      if (source === 'speaker') {
        return current.setSpeaker(deviceId);
      }
      const track = current.local[source];
      // A failure of the device itself has been emitted already.
      await track.setDevice(deviceId).catch((error: StarlingError) => error !== track.error && current.emit('error', error));
    },
  }), [all, selected, source, current]);
}

export function useRoomEvent<Name extends keyof RoomEvents>(room: Room, name: Name, listener: (event: RoomEvents[Name]) => void): void {
  const latest = useLatest(listener);
  useEffect(() => room.on(name, (event) => latest.current(event)), [room, name, latest]);
}

/** A video element that is attached to the track while it is mounted. */
export function Video({ track, ...attributes }: { track: Track } & VideoHTMLAttributes<HTMLVideoElement>): ReactElement {
  const ref = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    const element = track.attach(ref.current as HTMLVideoElement);
    return () => track.detach(element);
  }, [track]);
  return createElement('video', { ...attributes, ref });
}
