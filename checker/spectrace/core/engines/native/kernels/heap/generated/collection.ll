; made from 62a0d0e8f84306df294c1b2e1da93da271def3548a76b68436a1e32691cbd530
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @mark(i64 %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5) nounwind {
  %7 = icmp sgt i64 %3, 0
  br i1 %7, label %44, label %10
8:
  %9 = getelementptr i32, ptr %4, i64 %56
  store i32 1, ptr %9, align 4
  br label %42
10:
  %11 = icmp slt i64 %5, 1
  br i1 %11, label %82, label %12
12:
  %13 = add nsw i64 %1, %0
  br label %58
14:
  %15 = shl nsw i64 %61, 3
  %16 = add nsw i64 %15, %1
  %17 = add nsw i64 %16, %0
  %18 = inttoptr i64 %17 to ptr
  %19 = load i32, ptr %18, align 4
  %20 = lshr i32 %19, 1
  %21 = zext nneg i32 %20 to i64
  %22 = and i64 %16, 14
  %23 = icmp eq i64 %22, 8
  %24 = shl nuw nsw i64 %21, 2
  %25 = add nuw nsw i64 %24, 7
  %26 = and i64 %25, 17179869176
  %27 = add i64 %60, 8
  %28 = add i64 %27, %26
  %29 = zext i1 %23 to i64
  %30 = add nuw nsw i64 %21, %29
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %39, label %32
32:
  %33 = select i1 %23, i64 1, i64 2
  %34 = add nsw i64 %13, %15
  br label %65
35:
  %36 = getelementptr i32, ptr %4, i64 %80
  store i32 1, ptr %36, align 4
  br label %37
37:
  %38 = icmp samesign ugt i64 %66, 1
  br i1 %38, label %65, label %39
39:
  %40 = phi i64 [ %60, %58 ], [ %28, %14 ], [ %28, %37 ]
  %41 = icmp sgt i64 %59, 1
  br i1 %41, label %58, label %82
42:
  %43 = icmp eq i64 %49, %3
  br i1 %43, label %10, label %44
44:
  %45 = phi i64 [ %49, %42 ], [ 0, %6 ]
  %46 = shl i64 %45, 2
  %47 = getelementptr i8, ptr %2, i64 %46
  %48 = load i32, ptr %47, align 4
  %49 = add nuw nsw i64 %45, 1
  %50 = zext i32 %48 to i64
  %51 = and i64 %50, 3
  %52 = icmp eq i64 %51, 0
  %53 = shl nuw nsw i64 %50, 1
  %54 = sub nsw i64 %53, %1
  %55 = ashr i64 %54, 3
  %56 = select i1 %52, i64 %55, i64 -1
  %57 = icmp sgt i64 %56, -1
  br i1 %57, label %8, label %42
58:
  %59 = phi i64 [ %5, %12 ], [ %61, %39 ]
  %60 = phi i64 [ 0, %12 ], [ %40, %39 ]
  %61 = add nsw i64 %59, -1
  %62 = getelementptr i32, ptr %4, i64 %61
  %63 = load i32, ptr %62, align 4
  %64 = icmp eq i32 %63, 0
  br i1 %64, label %39, label %14
65:
  %66 = phi i64 [ %30, %32 ], [ %68, %37 ]
  %67 = phi i64 [ %33, %32 ], [ %69, %37 ]
  %68 = add nsw i64 %66, -1
  %69 = add nuw nsw i64 %67, 1
  %70 = shl i64 %67, 2
  %71 = add i64 %34, %70
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = zext i32 %73 to i64
  %75 = and i64 %74, 3
  %76 = icmp eq i64 %75, 0
  %77 = shl nuw nsw i64 %74, 1
  %78 = sub nsw i64 %77, %1
  %79 = ashr i64 %78, 3
  %80 = select i1 %76, i64 %79, i64 -1
  %81 = icmp sgt i64 %80, -1
  br i1 %81, label %35, label %37
82:
  %83 = phi i64 [ 0, %10 ], [ %40, %39 ]
  ret i64 %83
}
define i64 @compact(i64 %0, i64 %1, ptr %2, i64 %3, ptr %4, i64 %5) nounwind {
  %7 = icmp slt i64 %5, 1
  br i1 %7, label %40, label %51
8:
  %9 = shl nsw i64 %53, 3
  %10 = add nsw i64 %9, %1
  %11 = add nsw i64 %10, %0
  %12 = inttoptr i64 %11 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = lshr i32 %13, 1
  %15 = zext nneg i32 %14 to i64
  %16 = and i64 %10, 14
  %17 = icmp eq i64 %16, 8
  %18 = select i1 %17, i64 1, i64 2
  %19 = add nuw nsw i64 %15, 2
  %20 = shl nuw nsw i64 %15, 2
  %21 = add nuw nsw i64 %20, 7
  %22 = and i64 %21, 17179869176
  %23 = add nuw nsw i64 %22, 8
  %24 = select i1 %17, i64 8, i64 0
  %25 = and i64 %52, 8
  %26 = xor i64 %24, %25
  %27 = add nsw i64 %26, %52
  %28 = icmp eq i64 %25, %24
  br i1 %28, label %58, label %29
29:
  %30 = add nsw i64 %52, %0
  %31 = inttoptr i64 %30 to ptr
  store i32 0, ptr %31, align 4
  br label %58
32:
  %33 = getelementptr i32, ptr %4, i64 %74
  %34 = load i32, ptr %33, align 4
  br label %35
35:
  %36 = phi i32 [ %34, %32 ], [ %67, %61 ]
  %37 = add i64 %60, %64
  %38 = inttoptr i64 %37 to ptr
  store i32 %36, ptr %38, align 4
  %39 = icmp eq i64 %63, %59
  br i1 %39, label %80, label %61
40:
  %41 = phi i64 [ %1, %6 ], [ %49, %48 ]
  %42 = icmp slt i64 %3, 1
  br i1 %42, label %97, label %84
43:
  %44 = getelementptr i32, ptr %4, i64 %95
  %45 = load i32, ptr %44, align 4
  store i32 %45, ptr %87, align 4
  br label %46
46:
  %47 = icmp eq i64 %3, %86
  br i1 %47, label %97, label %84
48:
  %49 = phi i64 [ %83, %80 ], [ %52, %51 ]
  %50 = icmp eq i64 %5, %54
  br i1 %50, label %40, label %51
51:
  %52 = phi i64 [ %49, %48 ], [ %1, %6 ]
  %53 = phi i64 [ %54, %48 ], [ 0, %6 ]
  %54 = add nuw nsw i64 %53, 1
  %55 = getelementptr i32, ptr %4, i64 %53
  %56 = load i32, ptr %55, align 4
  %57 = icmp eq i32 %56, 0
  br i1 %57, label %48, label %8
58:
  %59 = lshr exact i64 %23, 2
  %60 = add nsw i64 %27, %0
  br label %61
61:
  %62 = phi i64 [ 0, %58 ], [ %63, %35 ]
  %63 = add nuw nsw i64 %62, 1
  %64 = shl i64 %62, 2
  %65 = add i64 %64, %11
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = zext i32 %67 to i64
  %69 = and i64 %68, 3
  %70 = icmp eq i64 %69, 0
  %71 = shl nuw nsw i64 %68, 1
  %72 = sub nsw i64 %71, %1
  %73 = ashr i64 %72, 3
  %74 = select i1 %70, i64 %73, i64 -1
  %75 = icmp sgt i64 %74, -1
  %76 = icmp samesign ule i64 %18, %62
  %77 = and i1 %76, %75
  %78 = icmp samesign ult i64 %62, %19
  %79 = select i1 %77, i1 %78, i1 false
  br i1 %79, label %32, label %35
80:
  %81 = lshr i64 %27, 1
  %82 = trunc i64 %81 to i32
  store i32 %82, ptr %55, align 4
  %83 = add nsw i64 %23, %27
  br label %48
84:
  %85 = phi i64 [ %86, %46 ], [ 0, %40 ]
  %86 = add nuw nsw i64 %85, 1
  %87 = getelementptr i32, ptr %2, i64 %85
  %88 = load i32, ptr %87, align 4
  %89 = zext i32 %88 to i64
  %90 = and i64 %89, 3
  %91 = icmp eq i64 %90, 0
  %92 = shl nuw nsw i64 %89, 1
  %93 = sub nsw i64 %92, %1
  %94 = ashr i64 %93, 3
  %95 = select i1 %91, i64 %94, i64 -1
  %96 = icmp sgt i64 %95, -1
  br i1 %96, label %43, label %46
97:
  ret i64 %41
}
define noundef i64 @unregister(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 120
  %4 = inttoptr i64 %3 to ptr
  %5 = add i64 %0, 80
  %6 = inttoptr i64 %5 to ptr
  %7 = add i64 %0, 96
  %8 = inttoptr i64 %7 to ptr
  br label %38
9:
  %10 = phi i64 [ 0, %38 ], [ %16, %9 ]
  %11 = shl i64 %10, 3
  %12 = add i64 %11, %49
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  %16 = add nuw nsw i64 %10, 1
  br i1 %15, label %17, label %9
17:
  %18 = add nuw nsw i64 %39, 1
  %19 = shl nsw i64 -1, %47
  %20 = xor i64 %19, -1
  %21 = icmp eq i64 %47, 0
  br i1 %21, label %66, label %50
22:
  %23 = lshr i64 %60, 32
  br label %24
24:
  %25 = phi i64 [ %23, %22 ], [ %32, %24 ]
  %26 = and i64 %25, %20
  %27 = shl i64 %26, 3
  %28 = add i64 %27, %49
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = icmp eq i64 %30, 0
  %32 = add nuw nsw i64 %26, 1
  br i1 %31, label %33, label %24
33:
  store atomic i64 %60, ptr %29 release, align 8
  %34 = add nsw i64 %52, 1
  br label %35
35:
  %36 = phi i64 [ %34, %33 ], [ %52, %50 ], [ %52, %62 ]
  %37 = icmp samesign ugt i64 %53, 1
  br i1 %37, label %50, label %66
38:
  %39 = phi i64 [ 0, %2 ], [ %18, %66 ]
  %40 = load i64, ptr %4, align 8
  %41 = shl i64 %39, 3
  %42 = add i64 %40, %41
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = load i64, ptr %6, align 8
  %46 = add nuw nsw i64 %41, 2048
  %47 = add nsw i64 %44, -8
  %48 = shl i64 %46, %47
  %49 = add nsw i64 %48, %45
  br label %9
50:
  %51 = phi i64 [ %54, %35 ], [ %10, %17 ]
  %52 = phi i64 [ %36, %35 ], [ 0, %17 ]
  %53 = phi i64 [ %55, %35 ], [ %20, %17 ]
  %54 = add nuw i64 %51, 1
  %55 = add nsw i64 %53, -1
  %56 = and i64 %54, %20
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %49
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  store i64 0, ptr %59, align 8
  %61 = icmp eq i64 %60, 0
  br i1 %61, label %35, label %62
62:
  %63 = shl i64 %60, 1
  %64 = and i64 %63, 8589934590
  %65 = icmp slt i64 %64, %1
  br i1 %65, label %22, label %35
66:
  %67 = phi i64 [ 0, %17 ], [ %36, %35 ]
  %68 = load i64, ptr %8, align 8
  %69 = shl nsw i64 %39, 7
  %70 = add nsw i64 %68, %69
  %71 = inttoptr i64 %70 to ptr
  store i64 %67, ptr %71, align 8
  %72 = icmp eq i64 %18, 256
  br i1 %72, label %73, label %38
73:
  ret i64 0
}
define noundef i64 @purge_memos(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp slt i64 %1, 1
  br i1 %4, label %78, label %5
5:
  %6 = add nsw i64 %0, 2097664
  br label %14
7:
  %8 = icmp eq i64 %16, %1
  br i1 %8, label %78, label %14
9:
  %10 = icmp samesign ugt i64 %50, 1
  br i1 %10, label %49, label %7
11:
  %12 = icmp slt i64 %69, 0
  %13 = or i1 %48, %12
  br i1 %13, label %9, label %71
14:
  %15 = phi i64 [ 0, %5 ], [ %16, %7 ]
  %16 = add nuw nsw i64 %15, 1
  %17 = shl nsw i64 %15, 7
  %18 = add nsw i64 %6, %17
  %19 = add i64 %18, 8
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %18, 56
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = or i64 %24, %21
  %26 = sub i64 0, %25
  %27 = and i64 %25, %26
  %28 = freeze i64 %27
  %29 = inttoptr i64 %18 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = tail call i64 @llvm.smax.i64(i64 %28, i64 1)
  %32 = add nsw i64 %30, %0
  %33 = add i64 %28, %25
  %34 = icmp slt i64 %33, 1
  br i1 %34, label %7, label %35
35:
  %36 = add nuw i64 %31, 9223372036854775807
  %37 = and i64 %36, %33
  %38 = icmp ne i64 %37, 0
  %39 = tail call i64 @llvm.cttz.i64(i64 %31, i1 true)
  %40 = lshr i64 %33, %39
  %41 = zext i1 %38 to i64
  %42 = add nuw i64 %40, %41
  %43 = icmp sgt i64 %42, 0
  br i1 %43, label %44, label %7
44:
  %45 = ashr i64 %28, 2
  %46 = icmp slt i64 %45, 1
  %47 = ashr i64 %28, 3
  %48 = icmp slt i64 %47, 1
  br label %49
49:
  %50 = phi i64 [ %42, %44 ], [ %52, %9 ]
  %51 = phi i64 [ %32, %44 ], [ %53, %9 ]
  %52 = add nsw i64 %50, -1
  %53 = add i64 %51, %31
  br i1 %46, label %9, label %54
54:
  %55 = phi i64 [ %69, %54 ], [ -1, %49 ]
  %56 = phi i64 [ %57, %54 ], [ 0, %49 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = shl i64 %56, 2
  %59 = add i64 %58, %51
  %60 = inttoptr i64 %59 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = zext i32 %61 to i64
  %63 = and i64 %62, 3
  %64 = icmp eq i64 %63, 0
  %65 = shl nuw nsw i64 %62, 1
  %66 = sub nsw i64 %65, %2
  %67 = ashr i64 %66, 3
  %68 = select i1 %64, i64 %67, i64 -1
  %69 = tail call i64 @llvm.smax.i64(i64 %68, i64 %55)
  %70 = icmp eq i64 %45, %57
  br i1 %70, label %11, label %54
71:
  %72 = phi i64 [ %73, %71 ], [ 0, %11 ]
  %73 = add nuw i64 %72, 1
  %74 = shl i64 %72, 3
  %75 = add i64 %74, %51
  %76 = inttoptr i64 %75 to ptr
  store i64 0, ptr %76, align 8
  %77 = icmp eq i64 %73, %47
  br i1 %77, label %9, label %71
78:
  ret i64 0
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define noundef i64 @index_rows(ptr %0, i64 %1, ptr %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = ptrtoint ptr %2 to i64
  %8 = shl nsw i64 %4, 3
  %9 = icmp slt i64 %3, 1
  br i1 %9, label %368, label %10
10:
  %11 = add nsw i64 %3, -1
  %12 = getelementptr i8, ptr %0, i64 432
  %13 = getelementptr i8, ptr %0, i64 96
  %14 = getelementptr i8, ptr %0, i64 104
  %15 = add i64 %5, 1
  %16 = getelementptr i8, ptr %0, i64 152
  br label %17
17:
  %18 = phi i64 [ 0, %10 ], [ %19, %356 ]
  %19 = add nuw nsw i64 %18, 1
  %20 = add nuw nsw i64 %18, 16
  %21 = tail call i64 @llvm.smin.i64(i64 %11, i64 %20)
  %22 = mul nsw i64 %21, %8
  %23 = add nsw i64 %22, %7
  %24 = load i64, ptr %12, align 8
  %25 = icmp sgt i64 %24, 4
  br i1 %25, label %26, label %116
26:
  %27 = tail call i64 @llvm.usub.sat.i64(i64 %24, i64 12)
  %28 = icmp samesign ult i64 %24, 13
  br i1 %28, label %71, label %29
29:
  %30 = phi i64 [ %68, %29 ], [ -7046029254386353131, %26 ]
  %31 = phi i64 [ %69, %29 ], [ 0, %26 ]
  %32 = shl nsw i64 %31, 3
  %33 = add nsw i64 %32, %23
  %34 = inttoptr i64 %33 to ptr
  %35 = load <8 x i32>, ptr %34, align 8
  %36 = add i64 %33, 32
  %37 = inttoptr i64 %36 to ptr
  %38 = load <8 x i32>, ptr %37, align 8
  %39 = add i64 %33, 64
  %40 = inttoptr i64 %39 to ptr
  %41 = load <8 x i32>, ptr %40, align 8
  %42 = add <8 x i32> %35, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %43 = bitcast <8 x i32> %42 to <4 x i64>
  %44 = bitcast <8 x i32> %42 to <4 x i64>
  %45 = and <4 x i64> %44, splat (i64 4294967295)
  %46 = lshr <4 x i64> %43, splat (i64 32)
  %47 = mul nuw <4 x i64> %45, %46
  %48 = add <8 x i32> %38, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %49 = bitcast <8 x i32> %48 to <4 x i64>
  %50 = bitcast <8 x i32> %48 to <4 x i64>
  %51 = and <4 x i64> %50, splat (i64 4294967295)
  %52 = lshr <4 x i64> %49, splat (i64 32)
  %53 = mul nuw <4 x i64> %51, %52
  %54 = add <8 x i32> %41, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %55 = bitcast <8 x i32> %54 to <4 x i64>
  %56 = bitcast <8 x i32> %54 to <4 x i64>
  %57 = and <4 x i64> %56, splat (i64 4294967295)
  %58 = lshr <4 x i64> %55, splat (i64 32)
  %59 = mul nuw <4 x i64> %57, %58
  %60 = add <4 x i64> %53, %47
  %61 = add <4 x i64> %60, %59
  %62 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %61)
  %63 = xor i64 %62, %30
  %64 = zext i64 %63 to i128
  %65 = mul nuw i128 %64, 15485907386658061715
  %66 = lshr i128 %65, 64
  %67 = xor i128 %66, %65
  %68 = trunc i128 %67 to i64
  %69 = add nuw nsw i64 %31, 12
  %70 = icmp slt i64 %69, %27
  br i1 %70, label %29, label %71
71:
  %72 = phi i64 [ -7046029254386353131, %26 ], [ %68, %29 ]
  %73 = shl nsw i64 %27, 3
  %74 = add nsw i64 %23, %73
  %75 = sub nsw i64 %24, %27
  %76 = inttoptr i64 %74 to ptr
  %77 = load <8 x i32>, ptr %76, align 8
  %78 = shl i64 %75, 2
  %79 = and i64 %78, -8
  %80 = add i64 %74, -16
  %81 = add i64 %80, %79
  %82 = inttoptr i64 %81 to ptr
  %83 = load <8 x i32>, ptr %82, align 8
  %84 = shl i64 %24, 3
  %85 = add i64 %84, -32
  %86 = add i64 %85, %23
  %87 = inttoptr i64 %86 to ptr
  %88 = load <8 x i32>, ptr %87, align 8
  %89 = add <8 x i32> %77, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %90 = bitcast <8 x i32> %89 to <4 x i64>
  %91 = bitcast <8 x i32> %89 to <4 x i64>
  %92 = and <4 x i64> %91, splat (i64 4294967295)
  %93 = lshr <4 x i64> %90, splat (i64 32)
  %94 = mul nuw <4 x i64> %92, %93
  %95 = add <8 x i32> %83, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %96 = bitcast <8 x i32> %95 to <4 x i64>
  %97 = bitcast <8 x i32> %95 to <4 x i64>
  %98 = and <4 x i64> %97, splat (i64 4294967295)
  %99 = lshr <4 x i64> %96, splat (i64 32)
  %100 = mul nuw <4 x i64> %98, %99
  %101 = add <8 x i32> %88, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %102 = bitcast <8 x i32> %101 to <4 x i64>
  %103 = bitcast <8 x i32> %101 to <4 x i64>
  %104 = and <4 x i64> %103, splat (i64 4294967295)
  %105 = lshr <4 x i64> %102, splat (i64 32)
  %106 = mul nuw <4 x i64> %104, %105
  %107 = add <4 x i64> %100, %94
  %108 = add <4 x i64> %107, %106
  %109 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %108)
  %110 = xor i64 %109, %72
  %111 = zext i64 %110 to i128
  %112 = mul nuw i128 %111, 15485907386658061715
  %113 = lshr i128 %112, 64
  %114 = xor i128 %113, %112
  %115 = trunc i128 %114 to i64
  br label %171
116:
  %117 = add nsw i64 %24, -1
  %118 = icmp slt i64 %24, 2
  br i1 %118, label %119, label %139
119:
  %120 = phi i64 [ -7046029254386353131, %139 ], [ -7046029254386353131, %116 ], [ %169, %149 ]
  %121 = and i64 %24, 1
  %122 = icmp eq i64 %121, 0
  br i1 %122, label %129, label %123
123:
  %124 = shl i64 %117, 3
  %125 = add i64 %23, %124
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = xor i64 %127, %120
  br label %129
129:
  %130 = phi i64 [ %128, %123 ], [ %120, %119 ]
  %131 = lshr i64 %130, 32
  %132 = xor i64 %131, %130
  %133 = mul i64 %132, -2960836687051489901
  %134 = lshr i64 %133, 32
  %135 = xor i64 %134, %133
  %136 = mul i64 %135, -2960836687051489901
  %137 = lshr i64 %136, 32
  %138 = xor i64 %137, %136
  br label %171
139:
  %140 = and i64 %117, -9223372036854775807
  %141 = icmp eq i64 %140, 1
  %142 = icmp ne i64 %24, 2
  %143 = zext i1 %142 to i64
  %144 = zext i1 %141 to i64
  %145 = add nuw nsw i64 %144, %143
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %119, label %147
147:
  %148 = add i64 %23, 8
  br label %149
149:
  %150 = phi i64 [ -7046029254386353131, %147 ], [ %169, %149 ]
  %151 = phi i64 [ 0, %147 ], [ %154, %149 ]
  %152 = phi i64 [ %145, %147 ], [ %153, %149 ]
  %153 = add nsw i64 %152, -1
  %154 = add nuw nsw i64 %151, 2
  %155 = shl i64 %151, 3
  %156 = add i64 %155, %23
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = xor i64 %158, -2960836687051489901
  %160 = add i64 %148, %155
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = xor i64 %162, %150
  %164 = zext i64 %159 to i128
  %165 = zext i64 %163 to i128
  %166 = mul nuw i128 %165, %164
  %167 = lshr i128 %166, 64
  %168 = xor i128 %167, %166
  %169 = trunc i128 %168 to i64
  %170 = icmp samesign ugt i64 %152, 1
  br i1 %170, label %149, label %119
171:
  %172 = phi i64 [ %115, %71 ], [ %138, %129 ]
  %173 = or i64 %172, 4294967296
  %174 = load i64, ptr %14, align 8
  %175 = sub nsw i64 64, %174
  %176 = lshr i64 %173, %175
  %177 = shl nsw i64 %176, 6
  %178 = load i64, ptr %13, align 8
  %179 = add nsw i64 %177, %178
  %180 = inttoptr i64 %179 to ptr
  tail call void @llvm.prefetch.p0(ptr %180, i32 0, i32 3, i32 1)
  %181 = mul nsw i64 %18, %8
  %182 = add nsw i64 %181, %7
  br i1 %25, label %183, label %273
183:
  %184 = tail call i64 @llvm.usub.sat.i64(i64 %24, i64 12)
  %185 = icmp samesign ult i64 %24, 13
  br i1 %185, label %228, label %186
186:
  %187 = phi i64 [ %225, %186 ], [ -7046029254386353131, %183 ]
  %188 = phi i64 [ %226, %186 ], [ 0, %183 ]
  %189 = shl nsw i64 %188, 3
  %190 = add nsw i64 %189, %182
  %191 = inttoptr i64 %190 to ptr
  %192 = load <8 x i32>, ptr %191, align 8
  %193 = add i64 %190, 32
  %194 = inttoptr i64 %193 to ptr
  %195 = load <8 x i32>, ptr %194, align 8
  %196 = add i64 %190, 64
  %197 = inttoptr i64 %196 to ptr
  %198 = load <8 x i32>, ptr %197, align 8
  %199 = add <8 x i32> %192, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %200 = bitcast <8 x i32> %199 to <4 x i64>
  %201 = bitcast <8 x i32> %199 to <4 x i64>
  %202 = and <4 x i64> %201, splat (i64 4294967295)
  %203 = lshr <4 x i64> %200, splat (i64 32)
  %204 = mul nuw <4 x i64> %202, %203
  %205 = add <8 x i32> %195, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %206 = bitcast <8 x i32> %205 to <4 x i64>
  %207 = bitcast <8 x i32> %205 to <4 x i64>
  %208 = and <4 x i64> %207, splat (i64 4294967295)
  %209 = lshr <4 x i64> %206, splat (i64 32)
  %210 = mul nuw <4 x i64> %208, %209
  %211 = add <8 x i32> %198, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %212 = bitcast <8 x i32> %211 to <4 x i64>
  %213 = bitcast <8 x i32> %211 to <4 x i64>
  %214 = and <4 x i64> %213, splat (i64 4294967295)
  %215 = lshr <4 x i64> %212, splat (i64 32)
  %216 = mul nuw <4 x i64> %214, %215
  %217 = add <4 x i64> %210, %204
  %218 = add <4 x i64> %217, %216
  %219 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %218)
  %220 = xor i64 %219, %187
  %221 = zext i64 %220 to i128
  %222 = mul nuw i128 %221, 15485907386658061715
  %223 = lshr i128 %222, 64
  %224 = xor i128 %223, %222
  %225 = trunc i128 %224 to i64
  %226 = add nuw nsw i64 %188, 12
  %227 = icmp slt i64 %226, %184
  br i1 %227, label %186, label %228
228:
  %229 = phi i64 [ -7046029254386353131, %183 ], [ %225, %186 ]
  %230 = shl nsw i64 %184, 3
  %231 = add nsw i64 %230, %182
  %232 = sub nsw i64 %24, %184
  %233 = inttoptr i64 %231 to ptr
  %234 = load <8 x i32>, ptr %233, align 8
  %235 = shl i64 %232, 2
  %236 = and i64 %235, -8
  %237 = add i64 %231, -16
  %238 = add i64 %237, %236
  %239 = inttoptr i64 %238 to ptr
  %240 = load <8 x i32>, ptr %239, align 8
  %241 = shl i64 %24, 3
  %242 = add i64 %182, -32
  %243 = add i64 %242, %241
  %244 = inttoptr i64 %243 to ptr
  %245 = load <8 x i32>, ptr %244, align 8
  %246 = add <8 x i32> %234, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %247 = bitcast <8 x i32> %246 to <4 x i64>
  %248 = bitcast <8 x i32> %246 to <4 x i64>
  %249 = and <4 x i64> %248, splat (i64 4294967295)
  %250 = lshr <4 x i64> %247, splat (i64 32)
  %251 = mul nuw <4 x i64> %249, %250
  %252 = add <8 x i32> %240, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %253 = bitcast <8 x i32> %252 to <4 x i64>
  %254 = bitcast <8 x i32> %252 to <4 x i64>
  %255 = and <4 x i64> %254, splat (i64 4294967295)
  %256 = lshr <4 x i64> %253, splat (i64 32)
  %257 = mul nuw <4 x i64> %255, %256
  %258 = add <8 x i32> %245, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %259 = bitcast <8 x i32> %258 to <4 x i64>
  %260 = bitcast <8 x i32> %258 to <4 x i64>
  %261 = and <4 x i64> %260, splat (i64 4294967295)
  %262 = lshr <4 x i64> %259, splat (i64 32)
  %263 = mul nuw <4 x i64> %261, %262
  %264 = add <4 x i64> %257, %251
  %265 = add <4 x i64> %264, %263
  %266 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %265)
  %267 = xor i64 %266, %229
  %268 = zext i64 %267 to i128
  %269 = mul nuw i128 %268, 15485907386658061715
  %270 = lshr i128 %269, 64
  %271 = xor i128 %270, %269
  %272 = trunc i128 %271 to i64
  br label %326
273:
  %274 = add nsw i64 %24, -1
  %275 = icmp slt i64 %24, 2
  br i1 %275, label %276, label %294
276:
  %277 = phi i64 [ -7046029254386353131, %294 ], [ -7046029254386353131, %273 ], [ %324, %304 ]
  %278 = and i64 %24, 1
  %279 = icmp eq i64 %278, 0
  br i1 %279, label %286, label %280
280:
  %281 = shl i64 %274, 3
  %282 = add i64 %281, %182
  %283 = inttoptr i64 %282 to ptr
  %284 = load i64, ptr %283, align 8
  %285 = xor i64 %284, %277
  br label %286
286:
  %287 = phi i64 [ %285, %280 ], [ %277, %276 ]
  %288 = lshr i64 %287, 32
  %289 = xor i64 %288, %287
  %290 = mul i64 %289, -2960836687051489901
  %291 = lshr i64 %290, 32
  %292 = xor i64 %291, %290
  %293 = mul i64 %292, -2960836687051489901
  br label %326
294:
  %295 = and i64 %274, -9223372036854775807
  %296 = icmp eq i64 %295, 1
  %297 = icmp ne i64 %24, 2
  %298 = zext i1 %297 to i64
  %299 = zext i1 %296 to i64
  %300 = add nuw nsw i64 %299, %298
  %301 = icmp eq i64 %300, 0
  br i1 %301, label %276, label %302
302:
  %303 = add i64 %182, 8
  br label %304
304:
  %305 = phi i64 [ -7046029254386353131, %302 ], [ %324, %304 ]
  %306 = phi i64 [ 0, %302 ], [ %309, %304 ]
  %307 = phi i64 [ %300, %302 ], [ %308, %304 ]
  %308 = add nsw i64 %307, -1
  %309 = add nuw nsw i64 %306, 2
  %310 = shl i64 %306, 3
  %311 = add i64 %310, %182
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = xor i64 %313, -2960836687051489901
  %315 = add i64 %303, %310
  %316 = inttoptr i64 %315 to ptr
  %317 = load i64, ptr %316, align 8
  %318 = xor i64 %317, %305
  %319 = zext i64 %314 to i128
  %320 = zext i64 %318 to i128
  %321 = mul nuw i128 %320, %319
  %322 = lshr i128 %321, 64
  %323 = xor i128 %322, %321
  %324 = trunc i128 %323 to i64
  %325 = icmp samesign ugt i64 %307, 1
  br i1 %325, label %304, label %276
326:
  %327 = phi i64 [ %272, %228 ], [ %293, %286 ]
  %328 = and i64 %327, -8589934592
  %329 = add i64 %15, %18
  %330 = or i64 %329, %328
  %331 = or i64 %330, 4294967296
  %332 = lshr i64 %331, %175
  %333 = shl nsw i64 %332, 6
  %334 = shl i64 64, %174
  %335 = add nsw i64 %334, -1
  %336 = add nsw i64 %333, %178
  %337 = inttoptr i64 %336 to ptr
  %338 = load <16 x i32>, ptr %337, align 64
  %339 = shufflevector <16 x i32> %338, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %340 = icmp eq <8 x i32> %339, zeroinitializer
  %341 = bitcast <8 x i1> %340 to i8
  %342 = icmp eq i8 %341, 0
  br i1 %342, label %343, label %356
343:
  %344 = phi i64 [ %352, %343 ], [ 0, %326 ]
  %345 = phi i64 [ %347, %343 ], [ %333, %326 ]
  %346 = add nsw i64 %345, 64
  %347 = and i64 %346, %335
  %348 = add nsw i64 %347, %178
  %349 = inttoptr i64 %348 to ptr
  %350 = load <16 x i32>, ptr %349, align 64
  %351 = shufflevector <16 x i32> %350, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %352 = add nuw nsw i64 %344, 1
  %353 = icmp eq <8 x i32> %351, zeroinitializer
  %354 = bitcast <8 x i1> %353 to i8
  %355 = icmp eq i8 %354, 0
  br i1 %355, label %343, label %356
356:
  %357 = phi i64 [ %336, %326 ], [ %348, %343 ]
  %358 = phi i64 [ 0, %326 ], [ %352, %343 ]
  %359 = phi i8 [ %341, %326 ], [ %354, %343 ]
  %360 = tail call i8 @llvm.cttz.i8(i8 %359, i1 true)
  %361 = shl nuw nsw i8 %360, 3
  %362 = zext nneg i8 %361 to i64
  %363 = add i64 %357, %362
  %364 = inttoptr i64 %363 to ptr
  store i64 %331, ptr %364, align 8
  %365 = load i64, ptr %16, align 8
  %366 = tail call i64 @llvm.smax.i64(i64 %358, i64 %365)
  store i64 %366, ptr %16, align 8
  %367 = icmp eq i64 %19, %3
  br i1 %367, label %368, label %17
368:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
