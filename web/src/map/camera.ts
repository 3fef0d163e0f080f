import type {RefObject} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import type {Camera, Point} from "./projection";

const HOME: Camera = {zoom: 1, x: 0, y: 0};
const KEY_STEPS: Record<string, Point> = {
  ArrowLeft: [40, 0],
  ArrowRight: [-40, 0],
  ArrowUp: [0, 40],
  ArrowDown: [0, -40],
};

export interface CameraControls {
  camera: Camera;
  zoom: (factor: number) => void;
  reset: () => void;
  handlers: {
    onPointerDown: (event: PointerEvent) => void;
    onPointerMove: (event: PointerEvent) => void;
    onWheel: (event: WheelEvent) => void;
    onKeyDown: (event: KeyboardEvent) => void;
  };
}

/** Moves the view by dragging, the wheel, the arrow keys, + and -; 0 resets it. */
export function useCamera(): CameraControls {
  const [camera, setCamera] = useState(HOME);
  const pointer = useRef<Point>([0, 0]);
  const move = ([dx, dy]: Point): void => setCamera(({zoom, x, y}) => ({zoom, x: x + dx / zoom, y: y + dy / zoom}));
  const zoom = (factor: number): void =>
    setCamera((old) => ({...old, zoom: Math.max(0.4, Math.min(12, old.zoom * factor))}));
  const reset = (): void => setCamera(HOME);
  return {
    camera,
    zoom,
    reset,
    handlers: {
      onPointerDown({target, pointerId, clientX, clientY}) {
        if (target instanceof HTMLCanvasElement) target.setPointerCapture(pointerId);
        pointer.current = [clientX, clientY];
      },
      onPointerMove({target, pointerId, clientX, clientY}) {
        if (!(target instanceof HTMLCanvasElement) || !target.hasPointerCapture(pointerId)) return;
        move([clientX - pointer.current[0], clientY - pointer.current[1]]);
        pointer.current = [clientX, clientY];
      },
      onWheel(event) {
        if (document.documentElement.scrollHeight > innerHeight && !event.ctrlKey) return; // the page scrolls
        event.preventDefault();
        zoom(event.deltaY < 0 ? 1.1 : 1 / 1.1);
      },
      onKeyDown(event) {
        const step = KEY_STEPS[event.key];
        if (event.ctrlKey || event.metaKey || event.altKey) return;
        if (step) move(step);
        else if (event.key === "+" || event.key === "=") zoom(1.25);
        else if (event.key === "-") zoom(0.8);
        else if (event.key === "0") reset();
        else return;
        event.preventDefault();
      },
    },
  };
}

export function useSize(element: RefObject<HTMLElement | null>): Point {
  const [size, setSize] = useState<Point>([0, 0]);
  useLayoutEffect(() => {
    const measured = element.current;
    if (!measured) return undefined;
    const measure = (): void => {
      const {clientWidth: width, clientHeight: height} = measured;
      setSize((old) => (old[0] === width && old[1] === height ? old : [width, height])); // a new one paints the land
    };
    const resizes = new ResizeObserver(measure);
    resizes.observe(measured);
    measure();
    return () => resizes.disconnect();
  }, []);
  return size;
}
