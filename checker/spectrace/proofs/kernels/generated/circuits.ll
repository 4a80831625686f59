; made from 42b2ed792f9cf64c6fb79b710e5eac01e3bc0fadb3b5ffe3ade138d80fd6535c
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define noundef i64 @evaluate_gates(ptr readonly %0, i64 %1, ptr %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = ptrtoint ptr %2 to i64
  %8 = icmp sgt i64 %1, 0
  br i1 %8, label %9, label %69
9:
  %10 = shl nsw i64 %4, 3
  %11 = icmp slt i64 %4, 1
  br label %12
12:
  %13 = phi i64 [ %32, %28 ], [ %5, %9 ]
  %14 = phi i64 [ %31, %28 ], [ 0, %9 ]
  %15 = mul nsw i64 %13, %10
  %16 = add nsw i64 %15, %7
  br i1 %11, label %17, label %34
17:
  %18 = icmp slt i64 %14, 0
  %19 = select i1 %18, i64 %1, i64 0
  %20 = getelementptr i64, ptr %0, i64 %14
  %21 = getelementptr i64, ptr %20, i64 %19
  %22 = load i64, ptr %21, align 8
  %23 = icmp slt i64 %22, 1
  br i1 %23, label %28, label %41
24:
  %25 = icmp samesign ugt i64 %43, 1
  br i1 %25, label %41, label %26
26:
  %27 = load i64, ptr %21, align 8
  br label %28
28:
  %29 = phi i64 [ %27, %26 ], [ %22, %17 ]
  %30 = add nsw i64 %14, 1
  %31 = add i64 %30, %29
  %32 = add nsw i64 %13, 1
  %33 = icmp slt i64 %31, %1
  br i1 %33, label %12, label %69
34:
  %35 = phi i64 [ %36, %34 ], [ 0, %12 ]
  %36 = add nuw nsw i64 %35, 1
  %37 = shl i64 %35, 3
  %38 = add i64 %37, %16
  %39 = inttoptr i64 %38 to ptr
  store i64 -1, ptr %39, align 8
  %40 = icmp eq i64 %4, %36
  br i1 %40, label %17, label %34
41:
  %42 = phi i64 [ %44, %24 ], [ %14, %17 ]
  %43 = phi i64 [ %45, %24 ], [ %22, %17 ]
  %44 = add i64 %42, 1
  %45 = add nsw i64 %43, -1
  %46 = icmp slt i64 %44, 0
  %47 = select i1 %46, i64 %1, i64 0
  %48 = getelementptr i64, ptr %0, i64 %44
  %49 = getelementptr i64, ptr %48, i64 %47
  %50 = load i64, ptr %49, align 8
  %51 = ashr i64 %50, 1
  %52 = mul nsw i64 %51, %10
  %53 = add nsw i64 %52, %7
  %54 = and i64 %50, 1
  %55 = sub nsw i64 0, %54
  br i1 %11, label %24, label %56
56:
  %57 = phi i64 [ %58, %56 ], [ 0, %41 ]
  %58 = add nuw nsw i64 %57, 1
  %59 = shl i64 %57, 3
  %60 = add i64 %59, %16
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = add i64 %53, %59
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = xor i64 %65, %55
  %67 = and i64 %66, %62
  store i64 %67, ptr %61, align 8
  %68 = icmp eq i64 %4, %58
  br i1 %68, label %24, label %56
69:
  ret i64 0
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define noundef i64 @choose_rules(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, i64 %7, ptr %8, i64 %9, ptr writeonly %10, i64 %11) nounwind {
  %13 = icmp slt i64 %11, 1
  br i1 %13, label %14, label %66
14:
  %15 = icmp slt i64 %1, 1
  br i1 %15, label %105, label %16
16:
  %17 = icmp slt i64 %2, 1
  %18 = mul nsw i64 %7, 7146057691288625177
  br label %72
19:
  %20 = icmp eq i64 %74, %1
  br i1 %20, label %105, label %72
21:
  %22 = phi i64 [ %26, %62 ], [ %84, %86 ]
  %23 = tail call i64 @llvm.cttz.i64(i64 %22, i1 true)
  %24 = or disjoint i64 %23, %87
  %25 = add nsw i64 %22, -1
  %26 = and i64 %25, %22
  %27 = getelementptr i64, ptr %5, i64 %24
  %28 = load i64, ptr %27, align 8
  %29 = add nsw i64 %28, %78
  %30 = lshr i64 %29, 32
  %31 = xor i64 %30, %29
  %32 = mul i64 %31, -2960836687051489901
  %33 = lshr i64 %32, 32
  %34 = xor i64 %33, %32
  %35 = mul i64 %34, -2960836687051489901
  %36 = lshr i64 %35, 33
  %37 = lshr i64 %35, 1
  %38 = xor i64 %36, %37
  %39 = load i64, ptr %79, align 8
  %40 = xor i64 %39, -1
  %41 = mul nsw i64 %40, 7146057691288625177
  %42 = add nsw i64 %41, %28
  %43 = lshr i64 %42, 32
  %44 = xor i64 %43, %42
  %45 = mul i64 %44, -2960836687051489901
  %46 = lshr i64 %45, 32
  %47 = xor i64 %46, %45
  %48 = mul i64 %47, -2960836687051489901
  %49 = lshr i64 %48, 33
  %50 = lshr i64 %48, 1
  %51 = xor i64 %49, %50
  %52 = and i64 %51, 7
  %53 = and i64 %38, 3
  %54 = add nuw nsw i64 %52, %53
  %55 = shl nuw nsw i64 1, %54
  %56 = getelementptr i64, ptr %8, i64 %24
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %55, %57
  store i64 %58, ptr %56, align 8
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %60, label %88
60:
  %61 = getelementptr i64, ptr %10, i64 %24
  store i64 %73, ptr %61, align 8
  br label %62
62:
  %63 = icmp eq i64 %26, 0
  br i1 %63, label %64, label %21
64:
  %65 = icmp eq i64 %2, %82
  br i1 %65, label %19, label %80
66:
  %67 = phi i64 [ %68, %66 ], [ 0, %12 ]
  %68 = add nuw nsw i64 %67, 1
  %69 = getelementptr i64, ptr %8, i64 %67
  store i64 0, ptr %69, align 8
  %70 = getelementptr i64, ptr %10, i64 %67
  store i64 -1, ptr %70, align 8
  %71 = icmp eq i64 %11, %68
  br i1 %71, label %14, label %66
72:
  %73 = phi i64 [ 0, %16 ], [ %74, %19 ]
  %74 = add nuw nsw i64 %73, 1
  br i1 %17, label %19, label %75
75:
  %76 = mul i64 %73, %2
  %77 = getelementptr i64, ptr %0, i64 %76
  %78 = mul nuw nsw i64 %73, 7146057691288625177
  %79 = getelementptr i64, ptr %3, i64 %73
  br label %80
80:
  %81 = phi i64 [ 0, %75 ], [ %82, %64 ]
  %82 = add nuw nsw i64 %81, 1
  %83 = getelementptr i64, ptr %77, i64 %81
  %84 = load i64, ptr %83, align 8
  %85 = icmp eq i64 %84, 0
  br i1 %85, label %64, label %86
86:
  %87 = shl nsw i64 %81, 6
  br label %21
88:
  %89 = add nsw i64 %38, %18
  %90 = lshr i64 %89, 32
  %91 = xor i64 %90, %89
  %92 = mul i64 %91, -2960836687051489901
  %93 = lshr i64 %92, 32
  %94 = xor i64 %93, %92
  %95 = mul i64 %94, -2960836687051489901
  %96 = lshr i64 %95, 33
  %97 = lshr i64 %95, 1
  %98 = xor i64 %96, %97
  %99 = srem i64 %98, %58
  %100 = icmp eq i64 %99, 0
  %101 = tail call i64 @llvm.smin.i64(i64 %58, i64 0)
  %102 = select i1 %100, i64 0, i64 %101
  %103 = add nsw i64 %102, %99
  %104 = icmp slt i64 %103, %55
  br i1 %104, label %60, label %62
105:
  ret i64 0
}
define noundef i64 @apply_rules(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr %9, i64 %10, i64 %11) nounwind {
  %13 = icmp slt i64 %1, 1
  br i1 %13, label %61, label %30
14:
  %15 = and i64 %31, 63
  %16 = shl nuw i64 1, %15
  %17 = getelementptr i64, ptr %2, i64 %34
  %18 = load i64, ptr %17, align 8
  %19 = getelementptr i8, ptr %17, i64 8
  %20 = load i64, ptr %19, align 8
  %21 = sub i64 %20, %18
  %22 = icmp slt i64 %21, 1
  br i1 %22, label %28, label %23
23:
  %24 = lshr i64 %31, 6
  %25 = getelementptr i64, ptr %6, i64 %24
  %26 = getelementptr i64, ptr %9, i64 %24
  %27 = xor i64 %16, -1
  br label %36
28:
  %29 = icmp eq i64 %1, %32
  br i1 %29, label %61, label %30
30:
  %31 = phi i64 [ %32, %28 ], [ 0, %12 ]
  %32 = add nuw nsw i64 %31, 1
  %33 = getelementptr i64, ptr %0, i64 %31
  %34 = load i64, ptr %33, align 8
  %35 = icmp slt i64 %34, 0
  br i1 %35, label %28, label %14
36:
  %37 = phi i64 [ %21, %23 ], [ %39, %36 ]
  %38 = phi i64 [ %18, %23 ], [ %40, %36 ]
  %39 = add nsw i64 %37, -1
  %40 = add i64 %38, 1
  %41 = icmp slt i64 %38, 0
  %42 = select i1 %41, i64 %5, i64 0
  %43 = getelementptr i64, ptr %4, i64 %38
  %44 = getelementptr i64, ptr %43, i64 %42
  %45 = load i64, ptr %44, align 8
  %46 = icmp slt i64 %45, 0
  %47 = select i1 %46, i64 %10, i64 0
  %48 = add i64 %47, %45
  %49 = mul i64 %48, %11
  %50 = getelementptr i64, ptr %26, i64 %49
  %51 = load i64, ptr %50, align 8
  %52 = and i64 %51, %27
  %53 = select i1 %41, i64 %7, i64 0
  %54 = add i64 %53, %38
  %55 = mul i64 %54, %8
  %56 = getelementptr i64, ptr %25, i64 %55
  %57 = load i64, ptr %56, align 8
  %58 = and i64 %57, %16
  %59 = or i64 %58, %52
  store i64 %59, ptr %50, align 8
  %60 = icmp samesign ugt i64 %37, 1
  br i1 %60, label %36, label %28
61:
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
