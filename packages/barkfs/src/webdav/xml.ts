/** Parses and generates WebDAV XML. The parser never loads or expands entities defined in a document. */
import {
  DOMImplementation,
  DOMParser,
  onErrorStopParsing,
  XMLSerializer,
  type Element,
  type Node,
} from '@xmldom/xmldom';
import { HttpError } from '../http-error.ts';

export function parseXml(text: string): Element {
  try {
    return new DOMParser({ onError: onErrorStopParsing }).parseFromString(text, 'text/xml').documentElement!;
  } catch {
    throw new HttpError(400, 'expected well-formed XML');
  }
}

/** Returns all descendants that are WebDAV elements with this name. */
export function elementsIn(parent: Element, name: string): Element[] {
  return Array.from(parent.getElementsByTagNameNS('DAV:', name));
}

/** Returns the children that are WebDAV elements with one of these names. */
export function childrenOf({ children }: Element, ...names: readonly string[]): Element[] {
  return Array.from(children).filter(
    ({ namespaceURI, localName }) => namespaceURI === 'DAV:' && names.includes(localName!),
  );
}

export function textIn(parent: Element, name: string): string | undefined {
  return elementsIn(parent, name)[0]?.textContent ?? undefined;
}

const DOCUMENT = new DOMImplementation().createDocument(null, '');

/** Returns a node as XML that declares all its namespaces. */
export function serialize(node: Node): string {
  return new XMLSerializer().serializeToString(node);
}

/** Escapes a string for use as XML text. */
export function textNode(text: string): string {
  return serialize(DOCUMENT.createTextNode(text));
}

/** Returns the XML for an empty element with the same name and namespace. */
export function emptyCopy({ localName, namespaceURI }: Element): string {
  return emptyElement(namespaceURI, localName!);
}

export function emptyElement(namespace: string | null, name: string): string {
  return serialize(DOCUMENT.createElementNS(namespace, name));
}

/** Returns the XML for a WebDAV element. `content` must already be XML. */
export function element(name: string, ...content: readonly string[]): string {
  return content.length === 0 ? `<D:${name}/>` : `<D:${name}>${content.join('')}</D:${name}>`;
}
