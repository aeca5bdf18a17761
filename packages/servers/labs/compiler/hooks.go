//go:build go1.27

package main

// This file inserts calls to ../hooks into a checkout's code. It keeps all line numbers, so that a panic names the
// student's own line.

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strconv"
)

// standIns lists the functions that ../hooks replaces, by import path.
var standIns = map[string][]string{
	"os":        {"Create", "CreateTemp", "OpenFile", "Mkdir", "MkdirAll", "Remove", "RemoveAll"},
	"os/signal": {"Notify"},
}

const clientEndHooks = `
func BarksimEnd(peer int) *ClientEnd { return &ClientEnd{endname: peer} }

//line barksim/hooks.go:1
func (e *ClientEnd) Call(serviceMethod string, args, reply interface{}) bool {
	return barksimhooks.Call(e.endname.(int), serviceMethod, args, reply)
}
`

const persisterHooks = `
func (*Persister) BarksimOpen() (persister interface{}, state, snapshot *[]byte) {
	ps := MakePersister()
	return ps, &ps.raftstate, &ps.snapshot
}

func (ps *Persister) BarksimIsLocked() bool {
	if !ps.mu.TryLock() {
		return true
	}
	ps.mu.Unlock()
	return false
}
`

// findings describes the checkout as a whole.
type findings struct {
	hasCall, hasPersister, hasTester bool
	canBeAsked                       bool // Whether there is a method named CondInstallSnapshot.

	// These tell us which year's rules the lab's tester follows.
	asksToInstall  bool // Until 2022, it calls CondInstallSnapshot.
	ingestsInOrder bool // Since 2022, it has ingestSnap: it reads the saved snapshot, and rejects a repeated command.
	keepsArgsType  bool // Until 2025, labrpc passes the caller's type to the handler, so a value can't be a pointer.
}

const testerRules = `package main

const asksToInstall = %t

const allowsRepeats = %t

const readsSavedSnapshot = !allowsRepeats

const keepsArgsType = %t
`

// addHooks returns the new contents of the files that need hooks.
func addHooks(r request) (map[string]string, error) {
	overlay := map[string]string{}
	var found findings
	for name, text := range r.Sources {
		positions := token.NewFileSet()
		file, err := parser.ParseFile(positions, name, text, parser.SkipObjectResolution)
		if err != nil {
			continue // Go reports the error if Raft needs this file.
		}
		e := editor{findings: &found, name: name, file: file, lines: positions.File(file.Package)}
		e.isTester = name == r.Raft+"/config.go" || name == r.Raft+"/server.go" && r.Raft == "raft1"
		found.hasTester = found.hasTester || e.isTester
		e.isLabrpc = path.Dir(name) == "labrpc"
		for node := range ast.Preorder(file) {
			e.visit(node)
		}
		if len(e.edits) > 0 || e.appendix != "" {
			e.insert(file.Name.End(), fmt.Sprintf("; import barksimhooks %q", r.Module+"/barksim/hooks"))
			e.appendix += "\nvar _ = barksimhooks.Call\n"
			overlay[name] = e.apply(text)
		}
	}
	if !found.hasCall {
		return nil, errors.New("cannot find ClientEnd.Call(svcMeth, args, reply): expected labrpc's original parameters")
	}
	if !found.hasPersister {
		return nil, errors.New("cannot find the type Persister: expected the fields mu, raftstate and snapshot")
	}
	if found.canBeAsked && !found.hasTester {
		return nil, fmt.Errorf("cannot tell whether to call CondInstallSnapshot: expected %s/config.go", r.Raft)
	}
	allowsRepeats := found.asksToInstall && !found.ingestsInOrder
	rules := fmt.Sprintf(testerRules, found.asksToInstall, allowsRepeats, found.keepsArgsType)
	overlay["barksim/service/tester.go"] = rules
	return overlay, nil
}

// An edit replaces the text from start to end.
type edit struct {
	start, end token.Pos
	text       string
}

type editor struct {
	*findings
	name     string
	isTester bool
	isLabrpc bool
	file     *ast.File
	lines    *token.File
	edits    []edit
	appendix string // Declarations for the end of the file.
}

func (e *editor) visit(node ast.Node) {
	switch node := node.(type) {
	case *ast.ForStmt:
		e.countIteration(node.Body.Lbrace+1, node)
	case *ast.BranchStmt:
		if node.Tok == token.GOTO {
			e.countIteration(node.Pos(), node)
		}
	case *ast.SelectorExpr:
		e.asksToInstall = e.asksToInstall || e.isTester && node.Sel.Name == "CondInstallSnapshot"
		e.ingestsInOrder = e.ingestsInOrder || e.isTester && node.Sel.Name == "ingestSnap"
		e.keepsArgsType = e.keepsArgsType || e.isLabrpc && node.Sel.Name == "argsType"
		e.useStandIn(node)
	case *ast.TypeSpec:
		if fields, ok := node.Type.(*ast.StructType); ok && node.Name.Name == "Persister" {
			names := namesIn(fields.Fields)
			has := func(name string) bool { return slices.Contains(names, name) }
			if has("mu") && has("raftstate") && has("snapshot") {
				e.hasPersister = true
				e.appendix += persisterHooks
			}
		}
	case *ast.FuncDecl:
		e.visitFunction(node)
	}
}

func (e *editor) visitFunction(function *ast.FuncDecl) {
	if function.Recv == nil || len(function.Recv.List) == 0 || function.Body == nil {
		return
	}
	start := function.Body.Lbrace + 1
	receiver := nameOf(function.Recv.List[0].Type)
	if receiver == "Persister" {
		e.insert(start, " defer barksimhooks.AfterPersisterCall();")
	}
	e.canBeAsked = e.canBeAsked || function.Name.Name == "CondInstallSnapshot"
	if receiver != "" && function.Name.Name == "Start" && !e.isLabrpc {
		e.appendix += fmt.Sprintf("\nfunc init() { barksimhooks.AddCandidate((*%s)(nil)) }\n", receiver)
	}
	isCall := receiver == "ClientEnd" && function.Name.Name == "Call" && function.Type.Params.NumFields() == 3
	if isCall && e.isLabrpc {
		// The method keeps its body under another name, because that uses the file's imports.
		e.edits = append(e.edits, edit{function.Name.Pos(), function.Name.End(), "callInProcess"})
		e.appendix += clientEndHooks
		e.hasCall = true
	}
}

func (e *editor) countIteration(at token.Pos, loop ast.Node) {
	e.insert(at, fmt.Sprintf(" barksimhooks.CountIteration(\"%s:%d\");", e.name, e.lines.Line(loop.Pos())))
}

func (e *editor) useStandIn(selector *ast.SelectorExpr) {
	for _, imported := range e.file.Imports {
		importPath, _ := strconv.Unquote(imported.Path.Value)
		name := path.Base(importPath)
		if imported.Name != nil {
			name = imported.Name.Name
		}
		if slices.Contains(standIns[importPath], selector.Sel.Name) && nameOf(selector.X) == name {
			e.edits = append(e.edits, edit{selector.X.Pos(), selector.X.End(), "barksimhooks"})
			// Go rejects an unused import.
			e.appendix += fmt.Sprintf("\nvar _ = %s.%s\n", name, selector.Sel.Name)
		}
	}
}

func (e *editor) insert(at token.Pos, text string) {
	e.edits = append(e.edits, edit{at, at, text})
}

func (e *editor) apply(text string) string {
	// Start at the end, so that the other positions stay valid. At the same position, the first edit ends up first.
	slices.SortStableFunc(e.edits, func(a, b edit) int { return int(a.start - b.start) })
	for _, each := range slices.Backward(e.edits) {
		text = text[:e.lines.Offset(each.start)] + each.text + text[e.lines.Offset(each.end):]
	}
	return text + e.appendix
}

// nameOf returns the identifier in an expression such as os or *Persister, and "" for any other expression.
func nameOf(expression ast.Expr) string {
	switch expression := expression.(type) {
	case *ast.Ident:
		return expression.Name
	case *ast.StarExpr:
		return nameOf(expression.X)
	}
	return ""
}

func namesIn(fields *ast.FieldList) []string {
	var names []string
	for _, field := range fields.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}
