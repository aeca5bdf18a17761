export const dynamic = 'force-dynamic';

export default function Page() {
  return <p>{`fine at ${Date.now()}`}</p>;
}
