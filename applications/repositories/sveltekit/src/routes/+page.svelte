<form method="post" action="?/add"><input name="slug" /></form>
