; made from 8719b38533e8cb27b3bebb2a78ceff79b2a4155fa8f788f0d0274aa6cf624ffa
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
@0 = private constant [4 x i64] [i64 297750249798, i64 1163219540, i64 435728179558, i64 1702195828], align 8
@1 = private constant [6 x i64] [i64 34, i64 92, i64 110, i64 116, i64 114, i64 102], align 8
@2 = private constant [6 x i64] [i64 34, i64 92, i64 10, i64 9, i64 13, i64 12], align 8
@3 = private constant [7 x i64] [i64 -5, i64 -2, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@4 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@5 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@6 = private constant [7 x i64] [i64 5, i64 2, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
define internal fastcc void @find_rank_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = shl i64 %3, 32
  %6 = xor i64 %5, -7046029254386353131
  %7 = icmp slt i64 %3, 4
  br i1 %7, label %10, label %8
8:
  %9 = add i64 %2, 8
  br label %14
10:
  %11 = phi i64 [ %6, %4 ], [ %32, %14 ]
  %12 = phi i64 [ 0, %4 ], [ %15, %14 ]
  %13 = icmp slt i64 %12, %3
  br i1 %13, label %35, label %139
14:
  %15 = phi i64 [ 4, %8 ], [ %33, %14 ]
  %16 = phi i64 [ 0, %8 ], [ %15, %14 ]
  %17 = phi i64 [ %6, %8 ], [ %32, %14 ]
  %18 = shl i64 %16, 2
  %19 = add i64 %18, %2
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 4
  %22 = xor i64 %21, -6884282663029611473
  %23 = add i64 %9, %18
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 4
  %26 = xor i64 %25, %17
  %27 = zext i64 %22 to i128
  %28 = zext i64 %26 to i128
  %29 = mul nuw i128 %28, %27
  %30 = lshr i128 %29, 64
  %31 = xor i128 %30, %29
  %32 = trunc i128 %31 to i64
  %33 = add nuw nsw i64 %15, 4
  %34 = icmp sgt i64 %33, %3
  br i1 %34, label %10, label %14
35:
  %36 = phi i64 [ %49, %35 ], [ %12, %10 ]
  %37 = phi i64 [ %48, %35 ], [ %11, %10 ]
  %38 = shl i64 %36, 2
  %39 = add i64 %38, %2
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = xor i64 %37, %42
  %44 = zext i64 %43 to i128
  %45 = mul nuw i128 %44, 15485907386658061715
  %46 = lshr i128 %45, 64
  %47 = xor i128 %46, %45
  %48 = trunc i128 %47 to i64
  %49 = add nuw nsw i64 %36, 1
  %50 = icmp eq i64 %49, %3
  br i1 %50, label %139, label %35
51:
  %52 = phi i64 [ %146, %139 ], [ %138, %134 ]
  %53 = phi i64 [ %150, %139 ], [ %137, %134 ]
  %54 = inttoptr i64 %53 to ptr
  %55 = load atomic i64, ptr %54 acquire, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %97
57:
  %58 = cmpxchg ptr %152, i64 0, i64 1 acq_rel acquire, align 8
  %59 = extractvalue { i64, i1 } %58, 1
  br i1 %59, label %60, label %57
60:
  %61 = load i64, ptr %154, align 8
  %62 = load i64, ptr %155, align 8
  %63 = add nsw i64 %61, %158
  %64 = load i64, ptr %160, align 8
  %65 = icmp sgt i64 %63, %64
  br i1 %65, label %86, label %66
66:
  %67 = load i64, ptr %162, align 8
  %68 = icmp slt i64 %62, %67
  br i1 %68, label %69, label %86
69:
  %70 = load i64, ptr %54, align 8
  %71 = icmp eq i64 %70, 0
  br i1 %71, label %72, label %86
72:
  %73 = trunc i64 %62 to i32
  %74 = add i64 %61, 32
  %75 = inttoptr i64 %74 to ptr
  store i32 %73, ptr %75, align 4
  %76 = add i64 %61, 36
  %77 = inttoptr i64 %76 to ptr
  store i32 %163, ptr %77, align 4
  br i1 %164, label %80, label %78
78:
  %79 = add i64 %61, 40
  br label %87
80:
  %81 = xor i64 %62, -1
  %82 = shl i64 %81, 3
  %83 = add i64 %82, %1
  %84 = inttoptr i64 %83 to ptr
  store i64 %61, ptr %84, align 8
  store i64 %63, ptr %154, align 8
  %85 = add nsw i64 %62, 1
  store atomic i64 %85, ptr %155 release, align 8
  store atomic i64 %61, ptr %54 release, align 8
  br label %86
86:
  store atomic i64 0, ptr %152 release, align 8
  br label %97
87:
  %88 = phi i64 [ 0, %78 ], [ %89, %87 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = shl i64 %88, 2
  %91 = add i64 %90, %2
  %92 = inttoptr i64 %91 to ptr
  %93 = load i32, ptr %92, align 4
  %94 = add i64 %79, %90
  %95 = inttoptr i64 %94 to ptr
  store i32 %93, ptr %95, align 4
  %96 = icmp eq i64 %3, %89
  br i1 %96, label %80, label %87
97:
  %98 = load atomic i64, ptr %54 acquire, align 8
  %99 = icmp eq i64 %98, 0
  br i1 %99, label %100, label %102
100:
  %101 = phi i64 [ %133, %129 ], [ -1, %97 ]
  store i64 %101, ptr %0, align 8
  ret void
102:
  %103 = add nsw i64 %98, 40
  %104 = add i64 %98, 36
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %105, align 4
  %107 = zext i32 %106 to i64
  %108 = icmp eq i64 %3, %107
  br i1 %108, label %109, label %134
109:
  %110 = phi i64 [ %127, %126 ], [ 0, %102 ]
  %111 = shl nsw i64 %110, 2
  %112 = add nsw i64 %103, %111
  %113 = add nsw i64 %111, %2
  %114 = inttoptr i64 %112 to ptr
  %115 = load <8 x i32>, ptr %114, align 4
  %116 = inttoptr i64 %113 to ptr
  %117 = load <8 x i32>, ptr %116, align 4
  %118 = icmp ne <8 x i32> %115, %117
  %119 = bitcast <8 x i1> %118 to i8
  %120 = icmp eq i8 %119, 0
  br i1 %120, label %126, label %121
121:
  %122 = tail call i8 @llvm.cttz.i8(i8 %119, i1 true)
  %123 = zext nneg i8 %122 to i64
  %124 = or disjoint i64 %110, %123
  %125 = icmp slt i64 %124, %3
  br i1 %125, label %134, label %129
126:
  %127 = add nuw nsw i64 %110, 8
  %128 = icmp slt i64 %127, %3
  br i1 %128, label %109, label %129
129:
  %130 = add i64 %98, 32
  %131 = inttoptr i64 %130 to ptr
  %132 = load i32, ptr %131, align 4
  %133 = zext i32 %132 to i64
  br label %100
134:
  %135 = shl nuw nsw i64 %52, 3
  %136 = and i64 %135, 24
  %137 = add nsw i64 %98, %136
  %138 = lshr i64 %52, 2
  br label %51
139:
  %140 = phi i64 [ %11, %10 ], [ %48, %35 ]
  %141 = zext i64 %140 to i128
  %142 = mul nuw i128 %141, 15485907386658061715
  %143 = lshr i128 %142, 64
  %144 = xor i128 %143, %142
  %145 = trunc i128 %144 to i64
  %146 = and i64 %145, 4294967295
  %147 = lshr i64 %145, 13
  %148 = and i64 %147, 524280
  %149 = add i64 %1, 64
  %150 = add i64 %149, %148
  %151 = add i64 %1, 32
  %152 = inttoptr i64 %151 to ptr
  %153 = add i64 %1, 8
  %154 = inttoptr i64 %153 to ptr
  %155 = inttoptr i64 %1 to ptr
  %156 = shl i64 %3, 2
  %157 = add i64 %156, 47
  %158 = and i64 %157, -8
  %159 = add i64 %1, 16
  %160 = inttoptr i64 %159 to ptr
  %161 = add i64 %1, 24
  %162 = inttoptr i64 %161 to ptr
  %163 = trunc i64 %3 to i32
  %164 = icmp slt i64 %3, 1
  br label %51
}
define i64 @rank_atom(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @find_rank_0(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @calculate_any(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = and i64 %2, 1
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %2, 255
  %9 = icmp eq i64 %8, 10
  %10 = or i1 %7, %9
  br i1 %10, label %11, label %17
11:
  %12 = and i64 %3, 1
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %3, 255
  %15 = icmp eq i64 %14, 10
  %16 = or i1 %13, %15
  br i1 %16, label %45, label %17
17:
  %18 = add i64 %0, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = or i64 %20, 1
  store i64 %21, ptr %19, align 8
  br label %205
22:
  %23 = shl i64 %2, 32
  %24 = ashr i64 %23, 33
  br label %153
25:
  %26 = ashr i64 %2, 32
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %28, label %153
28:
  %29 = add i64 %0, 32
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = add i64 %31, 200
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = lshr i64 %2, 8
  %36 = xor i64 %35, -1
  %37 = shl nsw i64 %36, 3
  %38 = add i64 %34, %37
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add nsw i64 %40, 40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i32, ptr %42, align 4
  %44 = sext i32 %43 to i64
  br label %153
45:
  br i1 %7, label %22, label %25
46:
  %47 = sub nsw i64 %154, %179
  br label %205
48:
  %49 = add nsw i64 %179, %154
  br label %104
50:
  %51 = sub nsw i64 %154, %179
  br label %104
52:
  %53 = mul nsw i64 %179, %154
  br label %104
54:
  %55 = icmp eq i64 %180, 3
  %56 = icmp sgt i64 %179, 0
  %57 = select i1 %55, i1 %56, i1 false
  br i1 %57, label %74, label %58
58:
  %59 = icmp eq i64 %180, 4
  %60 = select i1 %59, i1 %56, i1 false
  br i1 %60, label %83, label %61
61:
  switch i64 %180, label %181 [
    i64 5, label %62
    i64 6, label %64
    i64 7, label %66
    i64 8, label %68
  ]
62:
  %63 = and i64 %179, %154
  br label %104
64:
  %65 = or i64 %179, %154
  br label %104
66:
  %67 = xor i64 %179, %154
  br label %104
68:
  %69 = and i64 %154, 4294967295
  %70 = and i64 %179, 31
  %71 = lshr i64 %69, %70
  %72 = shl nuw i64 %71, 32
  %73 = ashr exact i64 %72, 32
  br label %104
74:
  %75 = trunc nsw i64 %154 to i32
  %76 = trunc nuw nsw i64 %179 to i32
  %77 = sdiv i32 %75, %76
  %78 = sext i32 %77 to i64
  %79 = srem i32 %75, %76
  %80 = ashr i32 %79, 31
  %81 = sext i32 %80 to i64
  %82 = add nsw i64 %81, %78
  br label %104
83:
  %84 = trunc nsw i64 %154 to i32
  %85 = trunc nuw nsw i64 %179 to i32
  %86 = srem i32 %84, %85
  %87 = sext i32 %86 to i64
  %88 = xor i64 %179, %87
  %89 = icmp slt i64 %88, 0
  %90 = select i1 %89, i64 %179, i64 0
  %91 = add nsw i64 %90, %87
  br label %104
92:
  %93 = icmp ne i64 %180, 9
  %94 = select i1 %93, i1 true, i1 %182
  %95 = or i64 %179, %154
  %96 = icmp eq i64 %95, 0
  %97 = select i1 %94, i1 true, i1 %96
  br i1 %97, label %109, label %98
98:
  %99 = icmp eq i64 %179, 0
  br i1 %99, label %114, label %100
100:
  %101 = and i64 %179, 1
  %102 = or disjoint i64 %101, 32
  %103 = tail call i64 @llvm.umin.i64(i64 %102, i64 %179)
  br label %193
104:
  %105 = phi i64 [ %192, %184 ], [ %73, %68 ], [ %49, %48 ], [ %51, %50 ], [ %53, %52 ], [ %82, %74 ], [ %91, %83 ], [ %63, %62 ], [ %65, %64 ], [ %67, %66 ], [ %200, %193 ]
  %106 = trunc nsw i64 %105 to i32
  %107 = add i64 %105, 2147483648
  %108 = icmp ult i64 %107, 4294967296
  br i1 %108, label %114, label %109
109:
  %110 = add i64 %0, 40
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = or i64 %112, 1
  store i64 %113, ptr %111, align 8
  br label %205
114:
  %115 = phi i32 [ %106, %104 ], [ 1, %98 ]
  %116 = phi i64 [ %105, %104 ], [ 1, %98 ]
  %117 = and i64 %1, 16
  %118 = icmp ne i64 %117, 0
  %119 = tail call i64 @llvm.abs.i64(i64 %116, i1 true)
  %120 = icmp samesign ugt i64 %119, 1073741823
  %121 = select i1 %118, i1 %120, i1 false
  br i1 %121, label %202, label %122
122:
  %123 = add nsw i64 %116, 1073741824
  %124 = icmp ult i64 %123, 2147483648
  br i1 %124, label %125, label %129
125:
  %126 = shl nsw i64 %116, 1
  %127 = and i64 %126, 4294967294
  %128 = or disjoint i64 %127, 1
  br label %205
129:
  %130 = add i64 %0, 48
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = inttoptr i64 %132 to ptr
  store i32 %115, ptr %133, align 4
  store i64 %132, ptr %131, align 8
  %134 = add i64 %0, 40
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = icmp eq i64 %136, 0
  br i1 %137, label %138, label %205
138:
  %139 = add i64 %0, 32
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = add i64 %141, 200
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @find_rank_0(ptr %5, i64 %144, i64 %132, i64 1)
  %145 = load i64, ptr %5, align 8
  %146 = icmp sgt i64 %145, -1
  br i1 %146, label %147, label %150
147:
  %148 = shl i64 %145, 8
  %149 = or disjoint i64 %148, 10
  br label %205
150:
  %151 = load i64, ptr %135, align 8
  %152 = or i64 %151, 1
  store i64 %152, ptr %135, align 8
  br label %205
153:
  %154 = phi i64 [ %24, %22 ], [ %44, %28 ], [ %26, %25 ]
  br i1 %13, label %155, label %158
155:
  %156 = shl i64 %3, 32
  %157 = ashr i64 %156, 33
  br label %178
158:
  %159 = ashr i64 %3, 32
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %178
161:
  %162 = add i64 %0, 32
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = add i64 %164, 200
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = lshr i64 %3, 8
  %169 = xor i64 %168, -1
  %170 = shl nsw i64 %169, 3
  %171 = add i64 %167, %170
  %172 = inttoptr i64 %171 to ptr
  %173 = load i64, ptr %172, align 8
  %174 = add nsw i64 %173, 40
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = sext i32 %176 to i64
  br label %178
178:
  %179 = phi i64 [ %157, %155 ], [ %177, %161 ], [ %159, %158 ]
  %180 = and i64 %1, -17
  switch i64 %180, label %54 [
    i64 10, label %46
    i64 0, label %48
    i64 1, label %50
    i64 2, label %52
  ]
181:
  %182 = icmp slt i64 %179, 0
  %183 = select i1 %55, i1 %182, i1 false
  br i1 %183, label %184, label %92
184:
  %185 = sdiv i64 %154, %179
  %186 = srem i64 %154, %179
  %187 = xor i64 %186, %179
  %188 = icmp slt i64 %187, 0
  %189 = icmp ne i64 %186, 0
  %190 = and i1 %189, %188
  %191 = sext i1 %190 to i64
  %192 = add nsw i64 %185, %191
  br label %104
193:
  %194 = phi i64 [ %200, %193 ], [ 1, %100 ]
  %195 = phi i64 [ %196, %193 ], [ %103, %100 ]
  %196 = add nsw i64 %195, -1
  %197 = tail call i64 @llvm.abs.i64(i64 %194, i1 false)
  %198 = icmp slt i64 %197, 2147483649
  %199 = select i1 %198, i64 %154, i64 1
  %200 = mul nsw i64 %199, %194
  %201 = icmp samesign ugt i64 %195, 1
  br i1 %201, label %193, label %104
202:
  %203 = shl nsw i64 %116, 32
  %204 = or disjoint i64 %203, 10
  br label %205
205:
  %206 = phi i64 [ %47, %46 ], [ %204, %202 ], [ 0, %109 ], [ 0, %17 ], [ %128, %125 ], [ %149, %147 ], [ 0, %150 ], [ 0, %129 ]
  ret i64 %206
}
define internal fastcc i32 @push_text_1(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = alloca ptr, align 8
  %9 = alloca ptr, align 8
  store ptr null, ptr %9, align 8
  %10 = alloca ptr, align 8
  %11 = alloca ptr, align 8
  store ptr null, ptr %11, align 8
  %12 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %13 = ptrtoint ptr %12 to i64
  %14 = add i64 %2, 128
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp sgt i64 %16, %13
  br i1 %17, label %26, label %18
18:
  %19 = add i64 %2, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %2, 120
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp sgt i64 %21, %24
  br i1 %25, label %26, label %31
26:
  %27 = add i64 %2, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = or i64 %29, 1
  store i64 %30, ptr %28, align 8
  store ptr null, ptr %0, align 8
  br label %310
31:
  %32 = and i64 %3, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %3, 255
  %35 = icmp eq i64 %34, 10
  %36 = or i1 %33, %35
  br i1 %36, label %60, label %61
37:
  %38 = shl i64 %3, 32
  %39 = ashr i64 %38, 33
  br label %312
40:
  %41 = ashr i64 %3, 32
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %43, label %312
43:
  %44 = add i64 %2, 32
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %46, 200
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = lshr i64 %3, 8
  %51 = xor i64 %50, -1
  %52 = shl nsw i64 %51, 3
  %53 = add i64 %49, %52
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add nsw i64 %55, 40
  %57 = inttoptr i64 %56 to ptr
  %58 = load i32, ptr %57, align 4
  %59 = sext i32 %58 to i64
  br label %312
60:
  br i1 %33, label %37, label %40
61:
  %62 = and i64 %3, 254
  %63 = icmp eq i64 %62, 2
  br i1 %63, label %64, label %71
64:
  %65 = icmp eq i64 %3, 258
  %66 = zext i1 %65 to i64
  %67 = shl nuw nsw i64 %4, 4
  %68 = getelementptr inbounds nuw i8, ptr @0, i64 %67
  %69 = getelementptr inbounds nuw i64, ptr %68, i64 %66
  %70 = load i64, ptr %69, align 8
  br label %349
71:
  %72 = and i64 %3, 2
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %98, label %74
74:
  %75 = icmp eq i64 %34, 6
  %76 = zext i1 %75 to i64
  %77 = or i64 %4, %76
  %78 = mul nuw nsw i64 %77, 34
  %79 = add i64 %2, 32
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %81, 208
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = ashr i64 %3, 8
  %86 = xor i64 %85, -1
  %87 = shl nsw i64 %86, 3
  %88 = add i64 %84, %87
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %90, 36
  %92 = inttoptr i64 %91 to ptr
  %93 = load i32, ptr %92, align 4
  %94 = zext i32 %93 to i64
  %95 = add nsw i64 %90, 40
  %96 = call fastcc i32 @push_characters_2(ptr %6, i64 %2, i64 %95, i64 %94, i64 %78)
  %97 = icmp eq i32 %96, 0
  br i1 %97, label %360, label %359
98:
  %99 = icmp eq i64 %4, 0
  %100 = and i64 %3, 4
  %101 = icmp eq i64 %100, 0
  br i1 %99, label %114, label %102
102:
  br i1 %101, label %113, label %103
103:
  %104 = add i64 %2, 32
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = shl nsw i64 %3, 1
  %108 = add nsw i64 %106, %107
  %109 = inttoptr i64 %108 to ptr
  %110 = load i32, ptr %109, align 4
  %111 = and i32 %110, 1
  %112 = icmp eq i32 %111, 0
  br i1 %112, label %361, label %113
113:
  br label %361
114:
  br i1 %101, label %361, label %115
115:
  %116 = add i64 %2, 32
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = shl nsw i64 %3, 1
  %120 = add nsw i64 %118, %119
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = and i32 %122, 1
  %124 = icmp eq i32 %123, 0
  br i1 %124, label %125, label %361
125:
  %126 = lshr exact i32 %122, 1
  %127 = zext nneg i32 %126 to i64
  %128 = add i64 %120, 4
  %129 = inttoptr i64 %128 to ptr
  %130 = add i64 %118, 8
  %131 = add i64 %118, 208
  %132 = inttoptr i64 %131 to ptr
  br label %133
133:
  %134 = phi i64 [ 0, %125 ], [ %189, %174 ]
  %135 = icmp eq i64 %134, %127
  br i1 %135, label %361, label %188
136:
  %137 = load i64, ptr %132, align 8
  %138 = lshr i64 %198, 5
  %139 = xor i64 %138, -8
  %140 = add i64 %137, %139
  %141 = inttoptr i64 %140 to ptr
  %142 = load i64, ptr %141, align 8
  %143 = add nsw i64 %142, 40
  %144 = add i64 %142, 36
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = zext i32 %146 to i64
  %148 = icmp eq i32 %146, 0
  br i1 %148, label %361, label %149
149:
  %150 = phi i1 [ true, %166 ], [ false, %136 ]
  %151 = phi i64 [ %171, %166 ], [ 0, %136 ]
  %152 = phi i64 [ %179, %166 ], [ 0, %136 ]
  br label %176
153:
  %154 = icmp ugt i32 %183, 47
  br i1 %154, label %155, label %361
155:
  %156 = icmp ult i32 %183, 58
  %157 = icmp eq i32 %183, 95
  %158 = or i1 %156, %157
  br i1 %158, label %159, label %361
159:
  %160 = icmp samesign ult i64 %178, 3
  %161 = shl nsw i64 %178, 3
  %162 = shl nuw nsw i64 %184, %161
  %163 = select i1 %160, i64 %162, i64 0
  %164 = or i64 %163, %177
  %165 = icmp eq i64 %179, %147
  br i1 %165, label %173, label %176
166:
  %167 = icmp samesign ult i64 %178, 3
  %168 = shl nsw i64 %178, 3
  %169 = shl nuw nsw i64 %184, %168
  %170 = select i1 %167, i64 %169, i64 0
  %171 = or i64 %170, %177
  %172 = icmp eq i64 %179, %147
  br i1 %172, label %174, label %149
173:
  br i1 %150, label %174, label %361
174:
  %175 = phi i64 [ %164, %173 ], [ %171, %166 ]
  switch i64 %175, label %133 [
    i64 6243927, label %361
    i64 6243923, label %361
  ]
176:
  %177 = phi i64 [ %164, %159 ], [ %151, %149 ]
  %178 = phi i64 [ %179, %159 ], [ %152, %149 ]
  %179 = add nuw nsw i64 %178, 1
  %180 = shl i64 %178, 2
  %181 = add i64 %143, %180
  %182 = inttoptr i64 %181 to ptr
  %183 = load i32, ptr %182, align 4
  %184 = zext i32 %183 to i64
  %185 = or i64 %184, 32
  %186 = add nsw i64 %185, -97
  %187 = icmp ult i64 %186, 26
  br i1 %187, label %166, label %153
188:
  %189 = add nuw nsw i64 %134, 1
  %190 = shl i64 %134, 2
  %191 = load i32, ptr %129, align 4
  %192 = zext i32 %191 to i64
  %193 = shl nuw nsw i64 %192, 1
  %194 = add i64 %130, %190
  %195 = add i64 %194, %193
  %196 = inttoptr i64 %195 to ptr
  %197 = load i32, ptr %196, align 4
  %198 = zext i32 %197 to i64
  %199 = and i64 %198, 255
  %200 = icmp eq i64 %199, 6
  br i1 %200, label %136, label %361
201:
  %202 = phi i64 [ 0, %377 ], [ %392, %416 ]
  %203 = icmp eq i64 %202, %386
  br i1 %203, label %299, label %391
204:
  %205 = icmp eq i64 %202, 0
  br i1 %205, label %395, label %206
206:
  %207 = load i64, ptr %20, align 8
  br label %208
208:
  %209 = phi i64 [ %214, %208 ], [ %207, %206 ]
  %210 = phi i64 [ %215, %208 ], [ %365, %206 ]
  %211 = trunc nuw nsw i64 %210 to i32
  %212 = and i32 %211, 255
  %213 = inttoptr i64 %209 to ptr
  store i32 %212, ptr %213, align 4
  %214 = add nsw i64 %209, 4
  store i64 %214, ptr %20, align 8
  %215 = lshr i64 %210, 8
  %216 = icmp eq i64 %215, 0
  br i1 %216, label %395, label %208
217:
  %218 = add i64 %399, 208
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = lshr i64 %411, 8
  %222 = xor i64 %221, -1
  %223 = shl nsw i64 %222, 3
  %224 = add i64 %220, %223
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = add i64 %226, 36
  %228 = inttoptr i64 %227 to ptr
  %229 = load i32, ptr %228, align 4
  %230 = freeze i32 %229
  %231 = zext i32 %230 to i64
  %232 = add nsw i64 %226, 40
  %233 = icmp ult i32 %230, 16777217
  br i1 %233, label %237, label %234
234:
  %235 = load i64, ptr %388, align 8
  %236 = or i64 %235, 1
  store i64 %236, ptr %388, align 8
  br label %253
237:
  %238 = icmp eq i32 %230, 0
  br i1 %238, label %253, label %239
239:
  %240 = phi i64 [ %248, %239 ], [ %412, %237 ]
  %241 = phi i64 [ %242, %239 ], [ 0, %237 ]
  %242 = add nuw nsw i64 %241, 1
  %243 = shl i64 %241, 2
  %244 = add i64 %232, %243
  %245 = inttoptr i64 %244 to ptr
  %246 = load i32, ptr %245, align 4
  %247 = inttoptr i64 %240 to ptr
  store i32 %246, ptr %247, align 4
  %248 = add nsw i64 %240, 4
  store i64 %248, ptr %20, align 8
  %249 = icmp eq i64 %242, %231
  br i1 %249, label %253, label %239
250:
  %251 = call fastcc i32 @push_text_1(ptr %8, ptr %9, i64 %2, i64 %411, i64 0)
  %252 = icmp eq i32 %251, 0
  br i1 %252, label %253, label %413
253:
  br i1 %99, label %288, label %254
254:
  %255 = and i64 %411, 255
  %256 = icmp eq i64 %255, 6
  %257 = inttoptr i64 %406 to ptr
  %258 = load i32, ptr %257, align 4
  %259 = and i32 %258, 255
  %260 = icmp eq i32 %259, 6
  %261 = xor i1 %256, %260
  br i1 %261, label %262, label %265
262:
  %263 = load i64, ptr %388, align 8
  %264 = or i64 %263, 1
  store i64 %264, ptr %388, align 8
  br label %288
265:
  br i1 %256, label %288, label %266
266:
  %267 = load i64, ptr %20, align 8
  %268 = sub nsw i64 %267, %412
  %269 = ashr i64 %268, 2
  %270 = call fastcc i32 @push_characters_2(ptr %7, i64 %2, i64 %412, i64 %269, i64 34)
  %271 = icmp eq i32 %270, 0
  br i1 %271, label %272, label %415
272:
  %273 = load i64, ptr %20, align 8
  %274 = sub nsw i64 %273, %267
  %275 = ashr i64 %274, 2
  store i64 %412, ptr %20, align 8
  %276 = icmp slt i64 %275, 1
  br i1 %276, label %288, label %277
277:
  %278 = phi i64 [ %286, %277 ], [ %412, %272 ]
  %279 = phi i64 [ %280, %277 ], [ 0, %272 ]
  %280 = add nuw nsw i64 %279, 1
  %281 = shl i64 %279, 2
  %282 = add i64 %281, %267
  %283 = inttoptr i64 %282 to ptr
  %284 = load i32, ptr %283, align 4
  %285 = inttoptr i64 %278 to ptr
  store i32 %284, ptr %285, align 4
  %286 = add nsw i64 %278, 4
  store i64 %286, ptr %20, align 8
  %287 = icmp eq i64 %275, %280
  br i1 %287, label %288, label %277
288:
  %289 = load i64, ptr %20, align 8
  br label %290
290:
  %291 = phi i64 [ %296, %290 ], [ %289, %288 ]
  %292 = phi i64 [ %297, %290 ], [ %364, %288 ]
  %293 = trunc i64 %292 to i32
  %294 = and i32 %293, 255
  %295 = inttoptr i64 %291 to ptr
  store i32 %294, ptr %295, align 4
  %296 = add nsw i64 %291, 4
  store i64 %296, ptr %20, align 8
  %297 = lshr i64 %292, 8
  %298 = icmp eq i64 %297, 0
  br i1 %298, label %416, label %290
299:
  %300 = load i64, ptr %20, align 8
  br label %301
301:
  %302 = phi i64 [ %300, %299 ], [ %307, %301 ]
  %303 = phi i64 [ %362, %299 ], [ %308, %301 ]
  %304 = trunc nuw nsw i64 %303 to i32
  %305 = and i32 %304, 255
  %306 = inttoptr i64 %302 to ptr
  store i32 %305, ptr %306, align 4
  %307 = add nsw i64 %302, 4
  store i64 %307, ptr %20, align 8
  %308 = lshr i64 %303, 8
  %309 = icmp eq i64 %308, 0
  br i1 %309, label %428, label %301
310:
  %311 = phi i32 [ 0, %26 ], [ 1, %426 ], [ 1, %359 ], [ 0, %428 ], [ 0, %348 ], [ 1, %413 ], [ 0, %360 ], [ 1, %415 ], [ 0, %358 ]
  ret i32 %311
312:
  %313 = phi i64 [ %39, %37 ], [ %59, %43 ], [ %41, %40 ]
  %314 = icmp slt i64 %313, 0
  br i1 %314, label %315, label %318
315:
  %316 = inttoptr i64 %21 to ptr
  store i32 45, ptr %316, align 4
  %317 = add nsw i64 %21, 4
  br label %318
318:
  %319 = phi i64 [ %317, %315 ], [ %21, %312 ]
  %320 = tail call i64 @llvm.abs.i64(i64 %313, i1 true)
  br label %321
321:
  %322 = phi i64 [ 1, %318 ], [ %323, %321 ]
  %323 = mul nuw nsw i64 %322, 10
  %324 = icmp samesign ugt i64 %323, %320
  br i1 %324, label %325, label %321
325:
  %326 = phi i64 [ %342, %325 ], [ %319, %321 ]
  %327 = phi i64 [ %346, %325 ], [ %322, %321 ]
  %328 = sdiv i64 %320, %327
  %329 = srem i64 %320, %327
  %330 = icmp slt i64 %327, 0
  %331 = icmp ne i64 %329, 0
  %332 = and i1 %330, %331
  %333 = sext i1 %332 to i64
  %334 = add nsw i64 %328, %333
  %335 = srem i64 %334, 10
  %336 = icmp slt i64 %335, 0
  %337 = add nsw i64 %335, 10
  %338 = select i1 %336, i64 %337, i64 %335
  %339 = trunc nsw i64 %338 to i32
  %340 = add nsw i32 %339, 48
  %341 = inttoptr i64 %326 to ptr
  store i32 %340, ptr %341, align 4
  %342 = add nsw i64 %326, 4
  store i64 %342, ptr %20, align 8
  %343 = sdiv i64 %327, 10
  %344 = srem i64 %327, 10
  %345 = ashr i64 %344, 63
  %346 = add nsw i64 %345, %343
  %347 = icmp eq i64 %346, 0
  br i1 %347, label %348, label %325
348:
  store ptr null, ptr %0, align 8
  br label %310
349:
  %350 = phi i64 [ %355, %349 ], [ %21, %64 ]
  %351 = phi i64 [ %356, %349 ], [ %70, %64 ]
  %352 = trunc i64 %351 to i32
  %353 = and i32 %352, 255
  %354 = inttoptr i64 %350 to ptr
  store i32 %353, ptr %354, align 4
  %355 = add nsw i64 %350, 4
  store i64 %355, ptr %20, align 8
  %356 = lshr i64 %351, 8
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %358, label %349
358:
  store ptr null, ptr %0, align 8
  br label %310
359:
  store ptr null, ptr %1, align 8
  br label %310
360:
  store ptr null, ptr %0, align 8
  br label %310
361:
  %362 = phi i64 [ 93, %113 ], [ 15934, %115 ], [ 125, %114 ], [ 125, %103 ], [ 41, %155 ], [ 41, %153 ], [ 41, %174 ], [ 41, %173 ], [ 93, %133 ], [ 41, %174 ], [ 41, %188 ], [ 41, %136 ]
  %363 = phi i1 [ true, %113 ], [ true, %115 ], [ true, %114 ], [ false, %103 ], [ false, %155 ], [ false, %153 ], [ false, %136 ], [ false, %133 ], [ false, %188 ], [ false, %173 ], [ false, %174 ], [ false, %174 ]
  %364 = phi i64 [ 0, %113 ], [ 0, %115 ], [ 0, %114 ], [ 58, %103 ], [ 540949024, %155 ], [ 540949024, %153 ], [ 540949024, %174 ], [ 540949024, %173 ], [ 138482121760, %133 ], [ 540949024, %174 ], [ 540949024, %188 ], [ 540949024, %136 ]
  %365 = phi i64 [ 44, %113 ], [ 8236, %115 ], [ 8236, %114 ], [ 44, %103 ], [ 541081632, %155 ], [ 541081632, %153 ], [ 541081632, %174 ], [ 541081632, %173 ], [ 8236, %133 ], [ 541081632, %174 ], [ 541081632, %188 ], [ 541081632, %136 ]
  %366 = phi i1 [ true, %113 ], [ false, %115 ], [ false, %114 ], [ false, %103 ], [ false, %155 ], [ false, %153 ], [ %135, %136 ], [ %135, %133 ], [ %135, %188 ], [ %135, %173 ], [ %135, %174 ], [ %135, %174 ]
  %367 = phi i64 [ 91, %113 ], [ 15420, %115 ], [ 123, %114 ], [ 123, %103 ], [ 40, %155 ], [ 40, %153 ], [ 40, %174 ], [ 40, %173 ], [ 91, %133 ], [ 40, %174 ], [ 40, %188 ], [ 40, %136 ]
  br label %368
368:
  %369 = phi i64 [ %21, %361 ], [ %374, %368 ]
  %370 = phi i64 [ %367, %361 ], [ %375, %368 ]
  %371 = trunc nuw nsw i64 %370 to i32
  %372 = and i32 %371, 255
  %373 = inttoptr i64 %369 to ptr
  store i32 %372, ptr %373, align 4
  %374 = add nsw i64 %369, 4
  store i64 %374, ptr %20, align 8
  %375 = lshr i64 %370, 8
  %376 = icmp eq i64 %375, 0
  br i1 %376, label %377, label %368
377:
  %378 = add i64 %2, 32
  %379 = inttoptr i64 %378 to ptr
  %380 = shl nsw i64 %3, 1
  %381 = load i64, ptr %379, align 8
  %382 = add nsw i64 %381, %380
  %383 = inttoptr i64 %382 to ptr
  %384 = load i32, ptr %383, align 4
  %385 = lshr i32 %384, 1
  %386 = zext nneg i32 %385 to i64
  %387 = add i64 %2, 40
  %388 = inttoptr i64 %387 to ptr
  %389 = or disjoint i64 %380, 4
  %390 = add i64 %380, 8
  br label %201
391:
  %392 = add nuw nsw i64 %202, 1
  %393 = load i64, ptr %388, align 8
  %394 = icmp eq i64 %393, 0
  br i1 %394, label %204, label %299
395:
  br i1 %363, label %396, label %398
396:
  %397 = shl i64 %202, 2
  br label %416
398:
  %399 = load i64, ptr %379, align 8
  %400 = add i64 %389, %399
  %401 = inttoptr i64 %400 to ptr
  %402 = load i32, ptr %401, align 4
  %403 = zext i32 %402 to i64
  %404 = shl nuw nsw i64 %403, 1
  %405 = add i64 %399, 8
  %406 = add i64 %405, %404
  %407 = shl i64 %202, 2
  %408 = add i64 %406, %407
  %409 = inttoptr i64 %408 to ptr
  %410 = load i32, ptr %409, align 4
  %411 = zext i32 %410 to i64
  %412 = load i64, ptr %20, align 8
  br i1 %366, label %217, label %250
413:
  %414 = load ptr, ptr %9, align 8
  store ptr %414, ptr %1, align 8
  br label %310
415:
  store ptr null, ptr %1, align 8
  br label %310
416:
  %417 = phi i64 [ %397, %396 ], [ %407, %290 ]
  %418 = load i64, ptr %379, align 8
  %419 = add i64 %390, %417
  %420 = add i64 %419, %418
  %421 = inttoptr i64 %420 to ptr
  %422 = load i32, ptr %421, align 4
  %423 = zext i32 %422 to i64
  %424 = call fastcc i32 @push_text_1(ptr %10, ptr %11, i64 %2, i64 %423, i64 %4)
  %425 = icmp eq i32 %424, 0
  br i1 %425, label %201, label %426
426:
  %427 = load ptr, ptr %11, align 8
  store ptr %427, ptr %1, align 8
  br label %310
428:
  store ptr null, ptr %0, align 8
  br label %310
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc i32 @push_characters_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = freeze i64 %3
  %7 = icmp eq i64 %4, 0
  br i1 %7, label %50, label %8
8:
  %9 = add i64 %1, 48
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = trunc nuw nsw i64 %4 to i32
  %13 = inttoptr i64 %11 to ptr
  store i32 %12, ptr %13, align 4
  %14 = add nsw i64 %11, 4
  store i64 %14, ptr %10, align 8
  br label %50
15:
  %16 = add i64 %1, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %25
20:
  %21 = icmp slt i64 %6, 1
  br i1 %21, label %25, label %22
22:
  %23 = add i64 %1, 48
  %24 = inttoptr i64 %23 to ptr
  br label %54
25:
  br i1 %7, label %74, label %26
26:
  %27 = add i64 %1, 48
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = trunc nuw nsw i64 %4 to i32
  %31 = inttoptr i64 %29 to ptr
  store i32 %30, ptr %31, align 4
  %32 = add nsw i64 %29, 4
  store i64 %32, ptr %28, align 8
  br label %74
33:
  %34 = load i64, ptr %24, align 8
  %35 = inttoptr i64 %34 to ptr
  store i32 92, ptr %35, align 4
  %36 = add nsw i64 %34, 4
  store i64 %36, ptr %24, align 8
  %37 = getelementptr inbounds nuw i64, ptr @1, i64 %66
  %38 = load i64, ptr %37, align 8
  br label %47
39:
  %40 = trunc nuw i64 %48 to i32
  br label %41
41:
  %42 = phi i32 [ %60, %54 ], [ %40, %39 ]
  %43 = load i64, ptr %24, align 8
  %44 = inttoptr i64 %43 to ptr
  store i32 %42, ptr %44, align 4
  %45 = add nsw i64 %43, 4
  store i64 %45, ptr %24, align 8
  %46 = icmp eq i64 %56, %6
  br i1 %46, label %25, label %54
47:
  %48 = phi i64 [ %64, %70 ], [ %38, %33 ]
  %49 = icmp sgt i64 %65, 1
  br i1 %49, label %63, label %39
50:
  %51 = icmp slt i64 %6, 16777217
  br i1 %51, label %20, label %15
52:
  %53 = phi i32 [ 0, %74 ], [ 1, %63 ]
  ret i32 %53
54:
  %55 = phi i64 [ 0, %22 ], [ %56, %41 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %2
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  br i1 %7, label %41, label %61
61:
  %62 = zext i32 %60 to i64
  br label %63
63:
  %64 = phi i64 [ %48, %47 ], [ %62, %61 ]
  %65 = phi i64 [ %67, %47 ], [ 6, %61 ]
  %66 = phi i64 [ %68, %47 ], [ 0, %61 ]
  %67 = add nsw i64 %65, -1
  %68 = add nuw nsw i64 %66, 1
  %69 = icmp samesign ult i64 %66, 6
  br i1 %69, label %70, label %52
70:
  %71 = getelementptr inbounds nuw i64, ptr @2, i64 %66
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %64, %72
  br i1 %73, label %33, label %47
74:
  store ptr null, ptr %0, align 8
  br label %52
}
define i64 @to_string(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @push_text_1(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %11, label %41
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 192
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp eq i64 %17, 0
  br i1 %18, label %19, label %20
19:
  store i64 1, ptr %16, align 8
  br label %20
20:
  %21 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %41
26:
  %27 = sub nsw i64 %21, %8
  %28 = ashr i64 %27, 2
  %29 = load i64, ptr %13, align 8
  %30 = add i64 %29, 208
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @find_rank_0(ptr %3, i64 %32, i64 %8, i64 %28)
  %33 = load i64, ptr %3, align 8
  %34 = icmp sgt i64 %33, -1
  br i1 %34, label %35, label %38
35:
  %36 = shl i64 %33, 8
  %37 = or disjoint i64 %36, 6
  br label %41
38:
  %39 = load i64, ptr %23, align 8
  %40 = or i64 %39, 1
  store i64 %40, ptr %23, align 8
  br label %41
41:
  %42 = phi i64 [ undef, %2 ], [ %37, %35 ], [ 0, %38 ], [ 0, %20 ]
  ret i64 %42
}
define internal fastcc void @alphabetise_3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = and i64 %2, 3
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %10, label %15
10:
  %11 = add i64 %1, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %17, label %15
15:
  %16 = phi i64 [ 0, %65 ], [ %2, %3 ], [ %2, %10 ], [ %38, %17 ], [ %571, %570 ], [ %571, %635 ]
  store i64 %16, ptr %0, align 8
  ret void
17:
  %18 = shl i64 %2, 32
  %19 = or i64 %18, %2
  %20 = add nsw i64 %1, 35652096
  %21 = xor i64 %19, -7046029254386353131
  %22 = zext i64 %21 to i128
  %23 = mul nuw i128 %22, 15485907386658061769
  %24 = lshr i128 %23, 64
  %25 = xor i128 %24, %23
  %26 = trunc i128 %25 to i64
  %27 = and i64 %26, 262128
  %28 = add nsw i64 %20, %27
  %29 = add i64 %28, 8
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = inttoptr i64 %28 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = and i64 %31, 4294967295
  %35 = icmp ne i64 %33, %19
  %36 = icmp ne i64 %34, 90
  %37 = or i1 %35, %36
  %38 = lshr i64 %31, 32
  %39 = add i64 %1, 48
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %1, 32
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = shl nsw i64 %2, 1
  %46 = add nsw i64 %44, %45
  %47 = inttoptr i64 %46 to ptr
  %48 = load i32, ptr %47, align 4
  %49 = lshr i32 %48, 1
  %50 = zext nneg i32 %49 to i64
  %51 = icmp eq i64 %38, 0
  %52 = or i1 %51, %37
  br i1 %52, label %53, label %15
53:
  %54 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %55 = ptrtoint ptr %54 to i64
  %56 = add i64 %1, 128
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = icmp sgt i64 %58, %55
  br i1 %59, label %65, label %60
60:
  %61 = add i64 %1, 120
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp sgt i64 %41, %63
  br i1 %64, label %65, label %66
65:
  store i64 1, ptr %12, align 8
  br label %15
66:
  %67 = add i64 %46, 4
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  %71 = and i64 %2, 4
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %574, label %73
73:
  store i64 0, ptr %4, align 8
  call fastcc void @alphabetise_3(ptr %4, i64 %1, i64 %70)
  %74 = load i64, ptr %4, align 8
  br label %574
75:
  %76 = phi i64 [ %77, %557 ], [ %623, %632 ]
  %77 = add nsw i64 %76, -1
  %78 = shl i64 %77, 2
  %79 = add i64 %78, %41
  %80 = inttoptr i64 %79 to ptr
  br label %81
81:
  %82 = phi ptr [ %80, %75 ], [ %549, %545 ]
  %83 = phi i64 [ %629, %75 ], [ %553, %545 ]
  %84 = load i32, ptr %82, align 4
  %85 = zext i32 %84 to i64
  %86 = and i64 %85, 1
  %87 = icmp ne i64 %86, 0
  %88 = and i64 %85, 255
  %89 = icmp eq i64 %88, 10
  %90 = or i1 %87, %89
  %91 = and i64 %85, 2
  %92 = icmp eq i64 %91, 0
  %93 = and i64 %85, 4
  %94 = select i1 %92, i64 %93, i64 %85
  %95 = trunc i64 %94 to i8
  %96 = select i1 %90, i8 1, i8 %95
  switch i8 %96, label %491 [
    i8 1, label %492
    i8 6, label %487
    i8 2, label %488
    i8 4, label %489
    i8 0, label %490
  ]
97:
  %98 = icmp ult i8 %507, 7
  br i1 %98, label %516, label %520
99:
  br i1 %493, label %390, label %100
100:
  %101 = icmp eq i64 %83, %85
  br i1 %101, label %557, label %102
102:
  %103 = phi i64 [ %305, %298 ], [ %83, %100 ]
  %104 = phi i64 [ %306, %298 ], [ %85, %100 ]
  %105 = and i64 %104, 1
  %106 = and i64 %105, %103
  %107 = icmp eq i64 %106, 0
  br i1 %107, label %114, label %108
108:
  %109 = shl nuw i64 %104, 32
  %110 = ashr i64 %109, 33
  %111 = shl i64 %103, 32
  %112 = ashr i64 %111, 33
  %113 = sub nsw i64 %110, %112
  br label %554
114:
  %115 = icmp ne i64 %105, 0
  %116 = and i64 %104, 255
  %117 = icmp eq i64 %116, 10
  %118 = or i1 %115, %117
  %119 = and i64 %104, 2
  %120 = icmp eq i64 %119, 0
  %121 = and i64 %104, 4
  %122 = select i1 %120, i64 %121, i64 %116
  %123 = select i1 %118, i64 1, i64 %122
  %124 = and i64 %103, 1
  %125 = icmp ne i64 %124, 0
  %126 = and i64 %103, 255
  %127 = icmp eq i64 %126, 10
  %128 = or i1 %125, %127
  %129 = and i64 %103, 2
  %130 = icmp eq i64 %129, 0
  %131 = and i64 %103, 4
  %132 = select i1 %130, i64 %131, i64 %126
  %133 = select i1 %128, i64 1, i64 %132
  %134 = icmp ne i64 %123, %133
  %135 = icmp eq i64 %123, 1
  %136 = or i1 %135, %134
  br i1 %136, label %137, label %172
137:
  %138 = icmp eq i64 %123, %133
  %139 = icmp eq i64 %123, 14
  %140 = or i1 %139, %138
  %141 = icmp eq i64 %133, 14
  %142 = or i1 %141, %140
  br i1 %142, label %146, label %143
143:
  %144 = load i64, ptr %12, align 8
  %145 = or i64 %144, 1
  store i64 %145, ptr %12, align 8
  br label %146
146:
  br i1 %135, label %311, label %147
147:
  %148 = icmp samesign ult i64 %123, 7
  br i1 %148, label %308, label %311
149:
  br i1 %135, label %325, label %150
150:
  %151 = icmp samesign ult i64 %123, 7
  br i1 %151, label %322, label %325
152:
  br i1 %135, label %171, label %172
153:
  %154 = shl nuw i64 %104, 32
  %155 = ashr i64 %154, 33
  br label %335
156:
  %157 = load i64, ptr %43, align 8
  %158 = add i64 %157, 200
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = lshr i64 %104, 8
  %162 = xor i64 %161, -1
  %163 = shl nsw i64 %162, 3
  %164 = add i64 %160, %163
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = add nsw i64 %166, 40
  %168 = inttoptr i64 %167 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = sext i32 %169 to i64
  br label %335
171:
  br i1 %115, label %153, label %156
172:
  br i1 %120, label %175, label %173
173:
  %174 = sub nsw i64 %104, %103
  br label %554
175:
  %176 = icmp eq i64 %123, 4
  %177 = load i64, ptr %43, align 8
  %178 = shl nuw nsw i64 %104, 1
  br i1 %176, label %181, label %179
179:
  %180 = shl nsw i64 %103, 1
  br label %275
181:
  %182 = add i64 %177, 4
  %183 = add i64 %182, %178
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = shl nsw i64 %103, 1
  %187 = add i64 %182, %186
  %188 = inttoptr i64 %187 to ptr
  %189 = load i32, ptr %188, align 4
  %190 = icmp eq i32 %185, %189
  br i1 %190, label %275, label %191
191:
  %192 = add nsw i64 %177, %178
  %193 = add i64 %192, 4
  %194 = inttoptr i64 %193 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = zext i32 %195 to i64
  %197 = shl nuw nsw i64 %196, 1
  %198 = add nsw i64 %197, %177
  %199 = add i64 %198, 4
  %200 = inttoptr i64 %199 to ptr
  %201 = load i32, ptr %200, align 4
  %202 = add nsw i64 %177, %186
  %203 = add i64 %202, 4
  %204 = inttoptr i64 %203 to ptr
  %205 = load i32, ptr %204, align 4
  %206 = zext i32 %205 to i64
  %207 = shl nuw nsw i64 %206, 1
  %208 = add nsw i64 %207, %177
  %209 = add i64 %208, 4
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = icmp eq i32 %211, 6
  %213 = icmp eq i32 %201, 6
  %214 = and i1 %213, %212
  br i1 %214, label %275, label %215
215:
  %216 = inttoptr i64 %208 to ptr
  %217 = load i32, ptr %216, align 4
  %218 = icmp ult i32 %217, 2
  br i1 %218, label %243, label %219
219:
  %220 = and i64 %104, 5
  %221 = icmp eq i64 %220, 4
  br i1 %221, label %222, label %236
222:
  %223 = inttoptr i64 %192 to ptr
  %224 = load i32, ptr %223, align 4
  %225 = and i32 %224, 1
  %226 = icmp eq i32 %225, 0
  br i1 %226, label %236, label %227
227:
  %228 = xor i32 %224, %217
  %229 = icmp ult i32 %228, 2
  br i1 %229, label %230, label %243
230:
  %231 = add nsw i64 %208, 8
  %232 = inttoptr i64 %231 to ptr
  %233 = load i32, ptr %232, align 4
  %234 = and i32 %233, 1
  %235 = icmp eq i32 %234, 0
  br i1 %235, label %271, label %243
236:
  %237 = add nsw i64 %198, 8
  %238 = inttoptr i64 %237 to ptr
  %239 = load i32, ptr %238, align 4
  %240 = and i32 %239, 255
  %241 = icmp ne i32 %240, 6
  %242 = or i1 %212, %241
  br i1 %242, label %243, label %271
243:
  %244 = inttoptr i64 %198 to ptr
  %245 = load i32, ptr %244, align 4
  %246 = icmp ult i32 %245, 2
  br i1 %246, label %275, label %247
247:
  %248 = and i64 %103, 7
  %249 = icmp eq i64 %248, 4
  br i1 %249, label %250, label %264
250:
  %251 = inttoptr i64 %202 to ptr
  %252 = load i32, ptr %251, align 4
  %253 = and i32 %252, 1
  %254 = icmp eq i32 %253, 0
  br i1 %254, label %264, label %255
255:
  %256 = xor i32 %252, %245
  %257 = icmp ult i32 %256, 2
  br i1 %257, label %258, label %275
258:
  %259 = add nsw i64 %198, 8
  %260 = inttoptr i64 %259 to ptr
  %261 = load i32, ptr %260, align 4
  %262 = and i32 %261, 1
  %263 = icmp eq i32 %262, 0
  br i1 %263, label %271, label %275
264:
  %265 = add nsw i64 %208, 8
  %266 = inttoptr i64 %265 to ptr
  %267 = load i32, ptr %266, align 4
  %268 = and i32 %267, 255
  %269 = icmp ne i32 %268, 6
  %270 = or i1 %213, %269
  br i1 %270, label %275, label %271
271:
  %272 = load i64, ptr %12, align 8
  %273 = or i64 %272, 1
  store i64 %273, ptr %12, align 8
  %274 = load i64, ptr %43, align 8
  br label %275
275:
  %276 = phi i64 [ %180, %179 ], [ %186, %264 ], [ %186, %243 ], [ %186, %255 ], [ %186, %191 ], [ %186, %271 ], [ %186, %258 ], [ %186, %181 ]
  %277 = phi i64 [ %177, %179 ], [ %177, %264 ], [ %177, %243 ], [ %177, %255 ], [ %177, %191 ], [ %274, %271 ], [ %177, %258 ], [ %177, %181 ]
  %278 = phi i1 [ false, %179 ], [ true, %264 ], [ true, %243 ], [ true, %255 ], [ true, %191 ], [ true, %271 ], [ true, %258 ], [ false, %181 ]
  %279 = add nsw i64 %277, %178
  %280 = inttoptr i64 %279 to ptr
  %281 = load i32, ptr %280, align 4
  %282 = lshr i32 %281, 1
  %283 = zext nneg i32 %282 to i64
  %284 = add nsw i64 %277, %276
  %285 = inttoptr i64 %284 to ptr
  %286 = load i32, ptr %285, align 4
  %287 = lshr i32 %286, 1
  %288 = icmp eq i32 %282, %287
  br i1 %288, label %289, label %361
289:
  br i1 %278, label %290, label %293
290:
  %291 = add i64 %279, 4
  %292 = add i64 %284, 4
  br label %298
293:
  %294 = add nsw i64 %279, 8
  %295 = add nsw i64 %284, 8
  br label %364
296:
  %297 = sub nsw i64 %104, %103
  br label %554
298:
  %299 = phi i64 [ %291, %290 ], [ %388, %386 ]
  %300 = phi i64 [ %292, %290 ], [ %389, %386 ]
  %301 = inttoptr i64 %299 to ptr
  %302 = load i32, ptr %301, align 4
  %303 = inttoptr i64 %300 to ptr
  %304 = load i32, ptr %303, align 4
  %305 = zext i32 %304 to i64
  %306 = zext i32 %302 to i64
  %307 = icmp eq i32 %302, %304
  br i1 %307, label %557, label %102
308:
  %309 = getelementptr inbounds nuw i64, ptr @4, i64 %123
  %310 = load i64, ptr %309, align 8
  br label %311
311:
  %312 = phi i64 [ %310, %308 ], [ 2, %146 ], [ 0, %147 ]
  %313 = icmp eq i64 %133, 1
  br i1 %313, label %319, label %314
314:
  %315 = icmp samesign ult i64 %133, 7
  br i1 %315, label %316, label %319
316:
  %317 = getelementptr inbounds nuw i64, ptr @4, i64 %133
  %318 = load i64, ptr %317, align 8
  br label %319
319:
  %320 = phi i64 [ %318, %316 ], [ 2, %311 ], [ 0, %314 ]
  %321 = icmp eq i64 %312, %320
  br i1 %321, label %152, label %149
322:
  %323 = getelementptr inbounds nuw i64, ptr @4, i64 %123
  %324 = load i64, ptr %323, align 8
  br label %325
325:
  %326 = phi i64 [ %324, %322 ], [ 2, %149 ], [ 0, %150 ]
  br i1 %313, label %332, label %327
327:
  %328 = icmp samesign ult i64 %133, 7
  br i1 %328, label %329, label %332
329:
  %330 = getelementptr inbounds nuw i64, ptr @5, i64 %133
  %331 = load i64, ptr %330, align 8
  br label %332
332:
  %333 = phi i64 [ %331, %329 ], [ -2, %325 ], [ 0, %327 ]
  %334 = add nsw i64 %333, %326
  br label %554
335:
  %336 = phi i64 [ %155, %153 ], [ %170, %156 ]
  br i1 %125, label %337, label %340
337:
  %338 = shl i64 %103, 32
  %339 = ashr i64 %338, 33
  br label %358
340:
  %341 = ashr i64 %103, 32
  %342 = icmp eq i64 %341, 0
  br i1 %342, label %343, label %358
343:
  %344 = load i64, ptr %43, align 8
  %345 = add i64 %344, 200
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = lshr i64 %103, 8
  %349 = xor i64 %348, -1
  %350 = shl nsw i64 %349, 3
  %351 = add i64 %347, %350
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = add nsw i64 %353, 40
  %355 = inttoptr i64 %354 to ptr
  %356 = load i32, ptr %355, align 4
  %357 = sext i32 %356 to i64
  br label %358
358:
  %359 = phi i64 [ %339, %337 ], [ %357, %343 ], [ %341, %340 ]
  %360 = sub nsw i64 %336, %359
  br label %554
361:
  %362 = zext nneg i32 %287 to i64
  %363 = sub nsw i64 %283, %362
  br label %554
364:
  %365 = phi i64 [ 0, %293 ], [ %381, %380 ]
  %366 = shl nsw i64 %365, 2
  %367 = add nsw i64 %366, %294
  %368 = add nsw i64 %366, %295
  %369 = inttoptr i64 %367 to ptr
  %370 = load <8 x i32>, ptr %369, align 4
  %371 = inttoptr i64 %368 to ptr
  %372 = load <8 x i32>, ptr %371, align 4
  %373 = icmp ne <8 x i32> %370, %372
  %374 = bitcast <8 x i1> %373 to i8
  %375 = icmp eq i8 %374, 0
  br i1 %375, label %380, label %376
376:
  %377 = tail call i8 @llvm.cttz.i8(i8 %374, i1 true)
  %378 = zext nneg i8 %377 to i64
  %379 = or disjoint i64 %365, %378
  br label %383
380:
  %381 = add nuw nsw i64 %365, 8
  %382 = icmp samesign ult i64 %381, %283
  br i1 %382, label %364, label %383
383:
  %384 = phi i64 [ %379, %376 ], [ %381, %380 ]
  %385 = icmp slt i64 %384, %283
  br i1 %385, label %386, label %296
386:
  %387 = shl i64 %384, 2
  %388 = add i64 %387, %294
  %389 = add i64 %387, %295
  br label %298
390:
  %391 = load i64, ptr %43, align 8
  br i1 %494, label %392, label %454
392:
  %393 = add i64 %391, 208
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = lshr i64 %85, 8
  %397 = xor i64 %396, -1
  %398 = shl nsw i64 %397, 3
  %399 = add i64 %395, %398
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = add nsw i64 %401, 40
  %403 = add i64 %401, 36
  %404 = inttoptr i64 %403 to ptr
  %405 = load i32, ptr %404, align 4
  %406 = zext i32 %405 to i64
  %407 = ashr i64 %83, 8
  %408 = xor i64 %407, -1
  %409 = shl nsw i64 %408, 3
  %410 = add i64 %395, %409
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  %413 = add nsw i64 %412, 40
  %414 = add i64 %412, 36
  %415 = inttoptr i64 %414 to ptr
  %416 = load i32, ptr %415, align 4
  %417 = zext i32 %416 to i64
  %418 = tail call i64 @llvm.umin.i64(i64 %417, i64 %406)
  br label %432
419:
  %420 = sub nsw i64 %406, %417
  br label %554
421:
  %422 = shl i64 %452, 2
  %423 = add i64 %422, %402
  %424 = inttoptr i64 %423 to ptr
  %425 = load i32, ptr %424, align 4
  %426 = zext i32 %425 to i64
  %427 = add i64 %422, %413
  %428 = inttoptr i64 %427 to ptr
  %429 = load i32, ptr %428, align 4
  %430 = zext i32 %429 to i64
  %431 = sub nsw i64 %426, %430
  br label %554
432:
  %433 = phi i64 [ 0, %392 ], [ %449, %448 ]
  %434 = shl nsw i64 %433, 2
  %435 = add nsw i64 %434, %402
  %436 = add nsw i64 %434, %413
  %437 = inttoptr i64 %435 to ptr
  %438 = load <8 x i32>, ptr %437, align 4
  %439 = inttoptr i64 %436 to ptr
  %440 = load <8 x i32>, ptr %439, align 4
  %441 = icmp ne <8 x i32> %438, %440
  %442 = bitcast <8 x i1> %441 to i8
  %443 = icmp eq i8 %442, 0
  br i1 %443, label %448, label %444
444:
  %445 = tail call i8 @llvm.cttz.i8(i8 %442, i1 true)
  %446 = zext nneg i8 %445 to i64
  %447 = or disjoint i64 %433, %446
  br label %451
448:
  %449 = add nuw nsw i64 %433, 8
  %450 = icmp samesign ult i64 %449, %418
  br i1 %450, label %432, label %451
451:
  %452 = phi i64 [ %447, %444 ], [ %449, %448 ]
  %453 = icmp slt i64 %452, %418
  br i1 %453, label %421, label %419
454:
  %455 = shl nuw nsw i64 %85, 1
  %456 = add nsw i64 %391, %455
  %457 = inttoptr i64 %456 to ptr
  %458 = load i32, ptr %457, align 4
  %459 = lshr i32 %458, 1
  %460 = zext nneg i32 %459 to i64
  %461 = shl nsw i64 %83, 1
  %462 = add nsw i64 %391, %461
  %463 = inttoptr i64 %462 to ptr
  %464 = load i32, ptr %463, align 4
  %465 = lshr i32 %464, 1
  %466 = icmp eq i32 %459, %465
  br i1 %466, label %467, label %523
467:
  br i1 %495, label %468, label %481
468:
  %469 = add i64 %456, 4
  %470 = inttoptr i64 %469 to ptr
  %471 = load i32, ptr %470, align 4
  %472 = add i64 %462, 4
  %473 = inttoptr i64 %472 to ptr
  %474 = load i32, ptr %473, align 4
  %475 = icmp eq i32 %471, %474
  br i1 %475, label %481, label %476
476:
  %477 = zext i32 %471 to i64
  %478 = zext i32 %474 to i64
  %479 = shl nuw nsw i64 %477, 1
  %480 = shl nuw nsw i64 %478, 1
  br label %481
481:
  %482 = phi i64 [ %480, %476 ], [ %461, %468 ], [ %461, %467 ]
  %483 = phi i64 [ %479, %476 ], [ %455, %468 ], [ %455, %467 ]
  %484 = add i64 %391, 8
  %485 = add i64 %483, %484
  %486 = add i64 %482, %484
  br label %526
487:
  br label %492
488:
  br label %492
489:
  br label %492
490:
  br label %492
491:
  br label %492
492:
  %493 = phi i1 [ true, %491 ], [ true, %487 ], [ false, %488 ], [ true, %489 ], [ true, %490 ], [ false, %81 ]
  %494 = phi i1 [ true, %491 ], [ true, %487 ], [ true, %488 ], [ false, %489 ], [ false, %490 ], [ true, %81 ]
  %495 = phi i1 [ false, %491 ], [ false, %487 ], [ false, %488 ], [ true, %489 ], [ false, %490 ], [ false, %81 ]
  %496 = phi i64 [ 0, %491 ], [ 3, %487 ], [ 1, %488 ], [ 4, %489 ], [ 5, %490 ], [ 2, %81 ]
  %497 = and i64 %83, 1
  %498 = icmp ne i64 %497, 0
  %499 = and i64 %83, 255
  %500 = icmp eq i64 %499, 10
  %501 = or i1 %498, %500
  %502 = and i64 %83, 2
  %503 = icmp eq i64 %502, 0
  %504 = and i64 %83, 4
  %505 = select i1 %503, i64 %504, i64 %83
  %506 = trunc i64 %505 to i8
  %507 = select i1 %501, i8 1, i8 %506
  %508 = icmp ult i8 %507, 7
  br i1 %508, label %509, label %513
509:
  %510 = zext nneg i8 %507 to i64
  %511 = getelementptr inbounds nuw i64, ptr @6, i64 %510
  %512 = load i64, ptr %511, align 8
  br label %513
513:
  %514 = phi i64 [ %512, %509 ], [ 0, %492 ]
  %515 = icmp eq i64 %496, %514
  br i1 %515, label %99, label %97
516:
  %517 = zext nneg i8 %507 to i64
  %518 = getelementptr inbounds nuw i64, ptr @3, i64 %517
  %519 = load i64, ptr %518, align 8
  br label %520
520:
  %521 = phi i64 [ %519, %516 ], [ 0, %97 ]
  %522 = add nsw i64 %521, %496
  br label %554
523:
  %524 = zext nneg i32 %465 to i64
  %525 = sub nsw i64 %460, %524
  br label %554
526:
  %527 = phi i64 [ 0, %481 ], [ %543, %542 ]
  %528 = shl nsw i64 %527, 2
  %529 = add nsw i64 %528, %485
  %530 = add nsw i64 %528, %486
  %531 = inttoptr i64 %529 to ptr
  %532 = load <8 x i32>, ptr %531, align 4
  %533 = inttoptr i64 %530 to ptr
  %534 = load <8 x i32>, ptr %533, align 4
  %535 = icmp ne <8 x i32> %532, %534
  %536 = bitcast <8 x i1> %535 to i8
  %537 = icmp eq i8 %536, 0
  br i1 %537, label %542, label %538
538:
  %539 = tail call i8 @llvm.cttz.i8(i8 %536, i1 true)
  %540 = zext nneg i8 %539 to i64
  %541 = or disjoint i64 %527, %540
  br label %545
542:
  %543 = add nuw nsw i64 %527, 8
  %544 = icmp samesign ult i64 %543, %460
  br i1 %544, label %526, label %545
545:
  %546 = phi i64 [ %541, %538 ], [ %543, %542 ]
  %547 = shl i64 %546, 2
  %548 = add i64 %547, %485
  %549 = inttoptr i64 %548 to ptr
  %550 = add i64 %547, %486
  %551 = inttoptr i64 %550 to ptr
  %552 = load i32, ptr %551, align 4
  %553 = zext i32 %552 to i64
  br label %81
554:
  %555 = phi i64 [ %525, %523 ], [ %522, %520 ], [ %431, %421 ], [ %420, %419 ], [ %363, %361 ], [ %360, %358 ], [ %334, %332 ], [ %113, %108 ], [ %174, %173 ], [ %297, %296 ]
  %556 = icmp slt i64 %555, 0
  br i1 %556, label %563, label %557
557:
  %558 = load i32, ptr %80, align 4
  %559 = shl i64 %76, 2
  %560 = add i64 %559, %41
  %561 = inttoptr i64 %560 to ptr
  store i32 %558, ptr %561, align 4
  %562 = icmp sgt i64 %76, 1
  br i1 %562, label %75, label %563
563:
  %564 = phi i64 [ %623, %632 ], [ %76, %554 ], [ %77, %557 ]
  %565 = trunc i64 %629 to i32
  %566 = shl i64 %564, 2
  %567 = add i64 %566, %41
  %568 = inttoptr i64 %567 to ptr
  store i32 %565, ptr %568, align 4
  %569 = icmp eq i64 %590, %50
  br i1 %569, label %570, label %588
570:
  store i64 0, ptr %7, align 8
  call fastcc void @intern_4(ptr %7, i64 %1, i64 %41, i64 %575)
  %571 = load i64, ptr %7, align 8
  %572 = load i64, ptr %12, align 8
  %573 = icmp eq i64 %572, 0
  br i1 %573, label %635, label %15
574:
  %575 = phi i64 [ %74, %73 ], [ 0, %66 ]
  %576 = shl nuw nsw i64 %50, 2
  %577 = add nsw i64 %576, %41
  store i64 %577, ptr %40, align 8
  %578 = icmp eq i32 %49, 0
  br i1 %578, label %570, label %579
579:
  %580 = icmp eq i64 %575, 0
  %581 = icmp eq i64 %575, %70
  %582 = select i1 %580, i1 true, i1 %581
  %583 = shl nuw nsw i64 %70, 1
  %584 = add nuw nsw i64 %583, 8
  %585 = shl nsw i64 %575, 1
  %586 = add i64 %585, 8
  %587 = add i64 %45, 8
  br label %588
588:
  %589 = phi i64 [ 0, %579 ], [ %590, %563 ]
  %590 = add nuw nsw i64 %589, 1
  %591 = load i64, ptr %43, align 8
  %592 = shl i64 %589, 2
  br i1 %582, label %621, label %593
593:
  %594 = add nuw nsw i64 %584, %592
  %595 = add i64 %594, %591
  %596 = inttoptr i64 %595 to ptr
  %597 = load i32, ptr %596, align 4
  %598 = zext i32 %597 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @alphabetise_3(ptr %5, i64 %1, i64 %598)
  %599 = load i64, ptr %5, align 8
  %600 = load i64, ptr %43, align 8
  %601 = add i64 %586, %600
  %602 = trunc i64 %599 to i32
  %603 = insertelement <8 x i32> poison, i32 %602, i64 0
  %604 = shufflevector <8 x i32> %603, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %605
605:
  %606 = phi i64 [ 0, %593 ], [ %619, %618 ]
  %607 = shl nsw i64 %606, 2
  %608 = add nsw i64 %601, %607
  %609 = inttoptr i64 %608 to ptr
  %610 = load <8 x i32>, ptr %609, align 4
  %611 = icmp eq <8 x i32> %610, %604
  %612 = bitcast <8 x i1> %611 to i8
  %613 = icmp eq i8 %612, 0
  br i1 %613, label %618, label %614
614:
  %615 = tail call i8 @llvm.cttz.i8(i8 %612, i1 true)
  %616 = zext nneg i8 %615 to i64
  %617 = or disjoint i64 %606, %616
  br label %621
618:
  %619 = add nuw nsw i64 %606, 8
  %620 = icmp samesign ult i64 %619, %50
  br i1 %620, label %605, label %621
621:
  %622 = phi i64 [ %591, %588 ], [ %600, %614 ], [ %600, %618 ]
  %623 = phi i64 [ %589, %588 ], [ %617, %614 ], [ %619, %618 ]
  %624 = add i64 %587, %592
  %625 = add i64 %624, %622
  %626 = inttoptr i64 %625 to ptr
  %627 = load i32, ptr %626, align 4
  %628 = zext i32 %627 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @alphabetise_3(ptr %6, i64 %1, i64 %628)
  %629 = load i64, ptr %6, align 8
  %630 = load i64, ptr %12, align 8
  %631 = icmp eq i64 %630, 0
  br i1 %631, label %632, label %570
632:
  %633 = icmp sgt i64 %623, 0
  %634 = select i1 %580, i1 %633, i1 false
  br i1 %634, label %75, label %563
635:
  store i64 %19, ptr %32, align 8
  %636 = shl i64 %571, 32
  %637 = or disjoint i64 %636, 90
  store i64 %637, ptr %30, align 8
  br label %15
}
define internal fastcc void @intern_4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp slt i64 %14, 4
  br i1 %18, label %288, label %19
19:
  %20 = add i64 %2, 8
  br label %292
21:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %22 = add i64 %1, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %284
26:
  %27 = load i64, ptr %8, align 8
  %28 = and i64 %13, -4
  %29 = add nsw i64 %28, 7
  %30 = and i64 %29, -8
  %31 = add nsw i64 %30, 8
  %32 = add i64 %27, 416
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %194, label %36
36:
  %37 = add i64 %27, 96
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = shl nuw nsw i64 %340, 7
  %41 = or disjoint i64 %40, 8
  %42 = add i64 %41, %39
  %43 = add i64 %27, 104
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = inttoptr i64 %45 to ptr
  %47 = tail call i64 %46(i64 %42)
  %48 = add i64 %27, 120
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, %341
  %52 = inttoptr i64 %51 to ptr
  %53 = load atomic i64, ptr %52 acquire, align 8
  %54 = add i64 %27, 80
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add nsw i64 %53, -8
  %58 = shl i64 %348, %57
  %59 = add nsw i64 %58, %56
  %60 = shl nsw i64 -1, %57
  %61 = xor i64 %60, -1
  %62 = and i64 %336, %61
  %63 = shl nuw nsw i64 %62, 3
  %64 = add i64 %63, %59
  %65 = inttoptr i64 %64 to ptr
  %66 = load atomic i64, ptr %65 acquire, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %227
68:
  %69 = load i64, ptr %8, align 8
  %70 = icmp slt i64 %14, 1
  br i1 %70, label %71, label %168
71:
  %72 = phi i64 [ %3, %68 ], [ %180, %168 ]
  %73 = add i64 %1, 360
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = icmp eq i64 %3, 0
  %77 = select i1 %76, i64 0, i64 8
  %78 = and i64 %75, 8
  %79 = xor i64 %78, %77
  %80 = add nsw i64 %79, %75
  %81 = add nsw i64 %80, %31
  %82 = add i64 %1, 368
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = icmp sgt i64 %81, %84
  br i1 %85, label %94, label %86
86:
  %87 = add i64 %1, 376
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %69, 128
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %89, %92
  br label %94
94:
  %95 = phi i1 [ %93, %86 ], [ false, %71 ]
  %96 = icmp sgt i64 %30, 1023
  br i1 %96, label %101, label %97
97:
  %98 = shl nsw i64 %72, 1
  %99 = icmp sgt i64 %98, %80
  %100 = select i1 %95, i1 %99, i1 false
  br i1 %100, label %101, label %130
101:
  %102 = add nsw i64 %30, 16
  %103 = add i64 %69, 512
  %104 = inttoptr i64 %103 to ptr
  %105 = load atomic i64, ptr %104 acquire, align 8
  %106 = add nsw i64 %105, %102
  %107 = add i64 %69, 88
  %108 = inttoptr i64 %107 to ptr
  %109 = load atomic i64, ptr %108 acquire, align 8
  %110 = shl i64 8, %109
  %111 = add nsw i64 %106, %110
  %112 = add i64 %69, 136
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %111, %114
  br i1 %115, label %187, label %116
116:
  %117 = atomicrmw add ptr %104, i64 %102 acq_rel, align 8
  %118 = add nsw i64 %117, %102
  %119 = load atomic i64, ptr %108 acquire, align 8
  %120 = shl i64 8, %119
  %121 = add nsw i64 %118, %120
  %122 = load i64, ptr %113, align 8
  %123 = icmp sgt i64 %121, %122
  %124 = icmp eq i64 %117, 0
  %125 = or i1 %124, %123
  br i1 %125, label %187, label %126
126:
  %127 = and i64 %117, 8
  %128 = xor i64 %127, %77
  %129 = add nsw i64 %128, %117
  br label %182
130:
  br i1 %95, label %165, label %131
131:
  %132 = add i64 %69, 512
  %133 = inttoptr i64 %132 to ptr
  %134 = load atomic i64, ptr %133 acquire, align 8
  %135 = add nsw i64 %134, 4096
  %136 = add i64 %69, 88
  %137 = inttoptr i64 %136 to ptr
  %138 = load atomic i64, ptr %137 acquire, align 8
  %139 = shl i64 8, %138
  %140 = add nsw i64 %135, %139
  %141 = add i64 %69, 136
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = icmp sgt i64 %140, %143
  br i1 %144, label %187, label %145
145:
  %146 = atomicrmw add ptr %133, i64 4096 acq_rel, align 8
  %147 = add nsw i64 %146, 4096
  %148 = load atomic i64, ptr %137 acquire, align 8
  %149 = shl i64 8, %148
  %150 = add nsw i64 %149, %147
  %151 = load i64, ptr %142, align 8
  %152 = icmp sgt i64 %150, %151
  %153 = icmp eq i64 %146, 0
  %154 = or i1 %153, %152
  br i1 %154, label %187, label %155
155:
  %156 = and i64 %146, 8
  %157 = xor i64 %156, %77
  %158 = add nsw i64 %157, %146
  store i64 %147, ptr %83, align 8
  %159 = add i64 %69, 128
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %1, 376
  %163 = inttoptr i64 %162 to ptr
  store i64 %161, ptr %163, align 8
  %164 = add nsw i64 %158, %31
  br label %165
165:
  %166 = phi i64 [ %164, %155 ], [ %81, %130 ]
  %167 = phi i64 [ %158, %155 ], [ %80, %130 ]
  store i64 %166, ptr %74, align 8
  br label %182
168:
  %169 = phi i64 [ %180, %168 ], [ %3, %68 ]
  %170 = phi i64 [ %171, %168 ], [ 0, %68 ]
  %171 = add nuw nsw i64 %170, 1
  %172 = shl i64 %170, 2
  %173 = add i64 %172, %2
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = and i64 %176, 3
  %178 = icmp eq i64 %177, 0
  %179 = select i1 %178, i64 %176, i64 0
  %180 = tail call i64 @llvm.smax.i64(i64 %179, i64 %169)
  %181 = icmp eq i64 %14, %171
  br i1 %181, label %71, label %168
182:
  %183 = phi i64 [ %129, %126 ], [ %167, %165 ]
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %187, label %185
185:
  store i64 0, ptr %5, align 8
  call fastcc void @write_object_5(ptr %5, i64 %27, i64 %183, i64 %2, i64 %14, i64 %3, i64 %336)
  %186 = load i64, ptr %5, align 8
  br label %187
187:
  %188 = phi i64 [ %186, %185 ], [ 0, %182 ], [ 0, %116 ], [ %233, %282 ], [ 0, %131 ], [ 0, %145 ], [ 0, %101 ]
  %189 = add i64 %27, 112
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = inttoptr i64 %191 to ptr
  %193 = tail call i64 %192(i64 %42)
  br label %215
194:
  %195 = add i64 %27, 512
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %3, 0
  %199 = select i1 %198, i64 0, i64 8
  %200 = and i64 %197, 8
  %201 = xor i64 %200, %199
  %202 = add nsw i64 %201, %197
  %203 = add nsw i64 %202, %31
  %204 = add i64 %27, 88
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = shl i64 8, %206
  %208 = add nsw i64 %203, %207
  %209 = add i64 %27, 136
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = icmp sgt i64 %208, %211
  br i1 %212, label %218, label %213
213:
  store i64 0, ptr %6, align 8
  call fastcc void @write_object_5(ptr %6, i64 %27, i64 %202, i64 %2, i64 %14, i64 %3, i64 %336)
  %214 = load i64, ptr %6, align 8
  store atomic i64 %203, ptr %196 release, align 8
  br label %215
215:
  %216 = phi i64 [ %188, %187 ], [ %214, %213 ]
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %218, label %284
218:
  %219 = add i64 %27, 144
  %220 = inttoptr i64 %219 to ptr
  store i64 1, ptr %220, align 8
  %221 = add i64 %27, 64
  %222 = inttoptr i64 %221 to ptr
  store i64 1, ptr %222, align 8
  %223 = add i64 %27, 72
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = inttoptr i64 %225 to ptr
  store i64 1, ptr %226, align 8
  store i64 2, ptr %23, align 8
  br label %284
227:
  %228 = phi i64 [ %247, %241 ], [ %66, %36 ]
  %229 = phi i64 [ %243, %241 ], [ %62, %36 ]
  %230 = lshr i64 %228, 32
  %231 = icmp eq i64 %230, %336
  br i1 %231, label %232, label %241
232:
  %233 = and i64 %228, 4294967295
  %234 = shl nuw nsw i64 %233, 1
  %235 = add nsw i64 %234, %27
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = lshr i32 %237, 1
  %239 = zext nneg i32 %238 to i64
  %240 = icmp eq i64 %14, %239
  br i1 %240, label %249, label %241
241:
  %242 = add nuw nsw i64 %229, 1
  %243 = and i64 %242, %61
  %244 = shl i64 %243, 3
  %245 = add i64 %244, %59
  %246 = inttoptr i64 %245 to ptr
  %247 = load atomic i64, ptr %246 acquire, align 8
  %248 = icmp eq i64 %247, 0
  br i1 %248, label %68, label %227
249:
  %250 = and i64 %228, 7
  %251 = icmp eq i64 %250, 4
  br i1 %251, label %252, label %257
252:
  %253 = add i64 %235, 4
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  br label %257
257:
  %258 = phi i64 [ %256, %252 ], [ 0, %249 ]
  %259 = icmp eq i64 %258, %3
  br i1 %259, label %260, label %241
260:
  %261 = add nsw i64 %235, 8
  br label %262
262:
  %263 = phi i64 [ 0, %260 ], [ %280, %279 ]
  %264 = shl nsw i64 %263, 2
  %265 = add nsw i64 %261, %264
  %266 = add nsw i64 %264, %2
  %267 = inttoptr i64 %265 to ptr
  %268 = load <8 x i32>, ptr %267, align 4
  %269 = inttoptr i64 %266 to ptr
  %270 = load <8 x i32>, ptr %269, align 4
  %271 = icmp ne <8 x i32> %268, %270
  %272 = bitcast <8 x i1> %271 to i8
  %273 = icmp eq i8 %272, 0
  br i1 %273, label %279, label %274
274:
  %275 = tail call i8 @llvm.cttz.i8(i8 %272, i1 true)
  %276 = zext nneg i8 %275 to i64
  %277 = or disjoint i64 %263, %276
  %278 = icmp slt i64 %277, %14
  br i1 %278, label %241, label %282
279:
  %280 = add nuw nsw i64 %263, 8
  %281 = icmp slt i64 %280, %14
  br i1 %281, label %262, label %282
282:
  %283 = icmp eq i64 %233, 0
  br i1 %283, label %68, label %187
284:
  %285 = phi i64 [ 0, %21 ], [ 0, %218 ], [ %216, %215 ]
  br label %286
286:
  %287 = phi i64 [ %366, %415 ], [ %285, %284 ]
  store i64 %287, ptr %0, align 8
  ret void
288:
  %289 = phi i64 [ %17, %4 ], [ %310, %292 ]
  %290 = phi i64 [ 0, %4 ], [ %293, %292 ]
  %291 = icmp slt i64 %290, %14
  br i1 %291, label %313, label %329
292:
  %293 = phi i64 [ 4, %19 ], [ %311, %292 ]
  %294 = phi i64 [ 0, %19 ], [ %293, %292 ]
  %295 = phi i64 [ %17, %19 ], [ %310, %292 ]
  %296 = shl i64 %294, 2
  %297 = add i64 %296, %2
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, -6884282663029611473
  %301 = add i64 %20, %296
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 4
  %304 = xor i64 %303, %295
  %305 = zext i64 %300 to i128
  %306 = zext i64 %304 to i128
  %307 = mul nuw i128 %306, %305
  %308 = lshr i128 %307, 64
  %309 = xor i128 %308, %307
  %310 = trunc i128 %309 to i64
  %311 = add nuw nsw i64 %293, 4
  %312 = icmp sgt i64 %311, %14
  br i1 %312, label %288, label %292
313:
  %314 = phi i64 [ %327, %313 ], [ %290, %288 ]
  %315 = phi i64 [ %326, %313 ], [ %289, %288 ]
  %316 = shl i64 %314, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %315, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %314, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %289, %288 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %339, %341
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %21, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %21, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %21, label %286
}
define internal fastcc void @write_object_5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = and i64 %47, 4
  %56 = select i1 %54, i64 %55, i64 %50
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %214
106:
  %107 = phi i64 [ %81, %239 ], [ 0, %240 ], [ 0, %244 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %240, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %154
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %179
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %185, 32
  br label %187
150:
  %151 = load i64, ptr %84, align 8
  %152 = add i64 %151, %86
  %153 = inttoptr i64 %152 to ptr
  br label %154
154:
  %155 = phi ptr [ %153, %150 ], [ %88, %131 ]
  %156 = atomicrmw add ptr %155, i64 1 acq_rel, align 8
  %157 = add nsw i64 %89, 1
  br label %197
158:
  %159 = add i64 %1, 88
  %160 = inttoptr i64 %159 to ptr
  store atomic i64 %212, ptr %160 release, align 8
  %161 = icmp sgt i64 %207, %89
  %162 = icmp sgt i64 %89, 12
  %163 = and i1 %162, %161
  br i1 %163, label %164, label %214
164:
  %165 = load i64, ptr %133, align 8
  %166 = shl i64 2048, %99
  %167 = add nsw i64 %165, %166
  %168 = add i64 %1, 152
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = shl i64 8, %89
  %172 = add i64 %1, 160
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = inttoptr i64 %170 to ptr
  %176 = tail call i64 %175(i64 %167, i64 %171, i64 %174)
  br label %214
177:
  %178 = icmp eq i64 %181, %139
  br i1 %178, label %150, label %179
179:
  %180 = phi i64 [ 0, %141 ], [ %181, %177 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 3
  %183 = add i64 %137, %182
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %177, label %146
187:
  %188 = phi i64 [ %149, %146 ], [ %195, %187 ]
  %189 = and i64 %188, %145
  %190 = shl i64 %189, 3
  %191 = add i64 %148, %190
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  %195 = add nuw nsw i64 %189, 1
  br i1 %194, label %196, label %187
196:
  store atomic i64 %185, ptr %192 release, align 8
  br label %177
197:
  %198 = phi i64 [ %157, %154 ], [ %212, %197 ]
  %199 = phi i64 [ %157, %154 ], [ %207, %197 ]
  %200 = phi i64 [ 0, %154 ], [ %201, %197 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = load i64, ptr %84, align 8
  %204 = add i64 %203, %202
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smin.i64(i64 %206, i64 %199)
  %208 = load i64, ptr %84, align 8
  %209 = add i64 %208, %202
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = tail call i64 @llvm.smax.i64(i64 %211, i64 %198)
  %213 = icmp eq i64 %201, 256
  br i1 %213, label %158, label %197
214:
  %215 = phi i64 [ %105, %102 ], [ %135, %158 ], [ %135, %164 ]
  %216 = phi ptr [ %104, %102 ], [ %133, %158 ], [ %133, %164 ]
  %217 = phi i64 [ %89, %102 ], [ %157, %158 ], [ %157, %164 ]
  %218 = load i64, ptr %91, align 8
  %219 = add nsw i64 %218, %93
  %220 = inttoptr i64 %219 to ptr
  store i64 %97, ptr %220, align 8
  %221 = load i64, ptr %216, align 8
  %222 = add nsw i64 %217, -8
  %223 = shl i64 %215, %222
  %224 = add nsw i64 %221, %223
  %225 = shl nuw i64 %6, 32
  %226 = or i64 %225, %81
  %227 = shl nsw i64 -1, %222
  %228 = xor i64 %227, -1
  %229 = lshr i64 %226, 32
  br label %230
230:
  %231 = phi i64 [ %229, %214 ], [ %238, %230 ]
  %232 = and i64 %231, %228
  %233 = shl i64 %232, 3
  %234 = add i64 %224, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp eq i64 %236, 0
  %238 = add nuw nsw i64 %232, 1
  br i1 %237, label %239, label %230
239:
  store atomic i64 %226, ptr %235 release, align 8
  br label %106
240:
  %241 = icmp sgt i64 %4, -2
  br i1 %241, label %242, label %106
242:
  %243 = add nsw i64 %4, 2
  br label %244
244:
  %245 = phi i64 [ %247, %244 ], [ %243, %242 ]
  %246 = phi i64 [ %248, %244 ], [ 0, %242 ]
  %247 = add nsw i64 %245, -1
  %248 = add nuw nsw i64 %246, 1
  %249 = shl i64 %246, 2
  %250 = add i64 %249, %8
  %251 = inttoptr i64 %250 to ptr
  store i32 0, ptr %251, align 4
  %252 = icmp samesign ugt i64 %245, 1
  br i1 %252, label %244, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @hash_value(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca i64, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = add i64 %0, 48
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @alphabetise_3(ptr %4, i64 %0, i64 %1)
  %10 = load i64, ptr %4, align 8
  %11 = call fastcc i32 @push_text_1(ptr %5, ptr %6, i64 %0, i64 %10, i64 0)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %51, label %79
13:
  %14 = icmp eq i64 %63, %54
  br i1 %14, label %23, label %60
15:
  %16 = load i64, ptr %59, align 8
  %17 = or i64 %16, 1
  store i64 %17, ptr %59, align 8
  %18 = load i32, ptr %66, align 4
  br label %19
19:
  %20 = phi i32 [ %18, %15 ], [ %67, %60 ]
  %21 = zext i32 %20 to i64
  %22 = xor i64 %61, %21
  br label %69
23:
  %24 = and i64 %77, 2147483647
  %25 = xor i64 %24, 2147483647
  store i64 %9, ptr %8, align 8
  %26 = icmp samesign ult i64 %25, 1073741824
  br i1 %26, label %27, label %31
27:
  %28 = phi i64 [ 0, %56 ], [ %25, %23 ]
  %29 = shl nuw nsw i64 %28, 1
  %30 = or disjoint i64 %29, 1
  br label %79
31:
  %32 = trunc nuw nsw i64 %25 to i32
  %33 = inttoptr i64 %9 to ptr
  store i32 %32, ptr %33, align 4
  store i64 %9, ptr %8, align 8
  %34 = load i64, ptr %59, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %36, label %79
36:
  %37 = add i64 %0, 32
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = add i64 %39, 200
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @find_rank_0(ptr %3, i64 %42, i64 %9, i64 1)
  %43 = load i64, ptr %3, align 8
  %44 = icmp sgt i64 %43, -1
  br i1 %44, label %45, label %48
45:
  %46 = shl i64 %43, 8
  %47 = or disjoint i64 %46, 10
  br label %79
48:
  %49 = load i64, ptr %59, align 8
  %50 = or i64 %49, 1
  store i64 %50, ptr %59, align 8
  br label %79
51:
  %52 = load i64, ptr %8, align 8
  %53 = sub nsw i64 %52, %9
  %54 = ashr i64 %53, 2
  %55 = icmp slt i64 %54, 1
  br i1 %55, label %56, label %57
56:
  store i64 %9, ptr %8, align 8
  br label %27
57:
  %58 = add i64 %0, 40
  %59 = inttoptr i64 %58 to ptr
  br label %60
60:
  %61 = phi i64 [ 4294967295, %57 ], [ %77, %13 ]
  %62 = phi i64 [ 0, %57 ], [ %63, %13 ]
  %63 = add nuw nsw i64 %62, 1
  %64 = shl i64 %62, 2
  %65 = add i64 %64, %9
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = icmp ugt i32 %67, 127
  br i1 %68, label %15, label %19
69:
  %70 = phi i64 [ %22, %19 ], [ %77, %69 ]
  %71 = phi i64 [ 8, %19 ], [ %72, %69 ]
  %72 = add nsw i64 %71, -1
  %73 = lshr i64 %70, 1
  %74 = and i64 %70, 1
  %75 = icmp eq i64 %74, 0
  %76 = select i1 %75, i64 0, i64 3988292384
  %77 = xor i64 %76, %73
  %78 = icmp samesign ugt i64 %71, 1
  br i1 %78, label %69, label %13
79:
  %80 = phi i64 [ undef, %2 ], [ %30, %27 ], [ %47, %45 ], [ 0, %48 ], [ 0, %31 ]
  ret i64 %80
}
define i64 @push_code_points(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 6
  br i1 %7, label %8, label %29
8:
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 208
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = ashr i64 %1, 8
  %16 = xor i64 %15, -1
  %17 = shl nsw i64 %16, 3
  %18 = add i64 %14, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add nsw i64 %20, 40
  %22 = add i64 %20, 36
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = zext nneg i32 %24 to i64
  %26 = icmp ult i32 %24, 16777217
  br i1 %26, label %27, label %29
27:
  %28 = icmp eq i32 %24, 0
  br i1 %28, label %47, label %34
29:
  %30 = add i64 %0, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = or i64 %32, 1
  store i64 %33, ptr %31, align 8
  br label %47
34:
  %35 = phi i64 [ %45, %34 ], [ %5, %27 ]
  %36 = phi i64 [ %37, %34 ], [ 0, %27 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = shl i64 %36, 2
  %39 = add i64 %21, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = shl i32 %41, 1
  %43 = or disjoint i32 %42, 1
  %44 = inttoptr i64 %35 to ptr
  store i32 %43, ptr %44, align 4
  %45 = add nsw i64 %35, 4
  store i64 %45, ptr %4, align 8
  %46 = icmp eq i64 %37, %25
  br i1 %46, label %47, label %34
47:
  ret i64 %5
}
define i64 @join_code_points(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = add i64 %0, 48
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  br i1 %10, label %13, label %24
13:
  %14 = load i64, ptr %12, align 8
  %15 = shl nsw i64 %1, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = icmp eq i32 %19, 0
  br i1 %21, label %24, label %22
22:
  %23 = add i64 %15, 8
  br label %52
24:
  %25 = phi i64 [ %6, %13 ], [ %6, %2 ], [ %64, %52 ]
  %26 = load i64, ptr %12, align 8
  %27 = add i64 %26, 192
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %33
31:
  store i64 1, ptr %28, align 8
  %32 = load i64, ptr %5, align 8
  br label %33
33:
  %34 = phi i64 [ %32, %31 ], [ %25, %24 ]
  store i64 %6, ptr %5, align 8
  %35 = load i64, ptr %8, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %66
37:
  %38 = sub nsw i64 %34, %6
  %39 = ashr i64 %38, 2
  %40 = load i64, ptr %12, align 8
  %41 = add i64 %40, 208
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @find_rank_0(ptr %3, i64 %43, i64 %6, i64 %39)
  %44 = load i64, ptr %3, align 8
  %45 = icmp sgt i64 %44, -1
  br i1 %45, label %46, label %49
46:
  %47 = shl i64 %44, 8
  %48 = or disjoint i64 %47, 6
  br label %66
49:
  %50 = load i64, ptr %8, align 8
  %51 = or i64 %50, 1
  store i64 %51, ptr %8, align 8
  br label %66
52:
  %53 = phi i64 [ %6, %22 ], [ %64, %52 ]
  %54 = phi i64 [ 0, %22 ], [ %55, %52 ]
  %55 = add nuw nsw i64 %54, 1
  %56 = shl i64 %54, 2
  %57 = load i64, ptr %12, align 8
  %58 = add i64 %23, %56
  %59 = add i64 %58, %57
  %60 = inttoptr i64 %59 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = lshr i32 %61, 1
  %63 = inttoptr i64 %53 to ptr
  store i32 %62, ptr %63, align 4
  %64 = add nsw i64 %53, 4
  store i64 %64, ptr %5, align 8
  %65 = icmp eq i64 %55, %20
  br i1 %65, label %24, label %52
66:
  %67 = phi i64 [ %48, %46 ], [ 0, %49 ], [ 0, %33 ]
  ret i64 %67
}
define i64 @to_json(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @push_text_1(ptr %4, ptr %5, i64 %0, i64 %1, i64 1)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %46, label %62
11:
  %12 = load i64, ptr %53, align 8
  %13 = or i64 %12, 1
  store i64 %13, ptr %53, align 8
  br label %44
14:
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 192
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %22, label %23
22:
  store i64 1, ptr %19, align 8
  br label %23
23:
  %24 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %25 = add i64 %0, 40
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %29, label %62
29:
  %30 = sub nsw i64 %24, %8
  %31 = ashr i64 %30, 2
  %32 = load i64, ptr %16, align 8
  %33 = add i64 %32, 208
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @find_rank_0(ptr %3, i64 %35, i64 %8, i64 %31)
  %36 = load i64, ptr %3, align 8
  %37 = icmp sgt i64 %36, -1
  br i1 %37, label %38, label %41
38:
  %39 = shl i64 %36, 8
  %40 = or disjoint i64 %39, 6
  br label %62
41:
  %42 = load i64, ptr %26, align 8
  %43 = or i64 %42, 1
  store i64 %43, ptr %26, align 8
  br label %62
44:
  %45 = icmp eq i64 %56, %49
  br i1 %45, label %14, label %54
46:
  %47 = load i64, ptr %7, align 8
  %48 = sub nsw i64 %47, %8
  %49 = ashr i64 %48, 2
  %50 = icmp slt i64 %49, 1
  br i1 %50, label %14, label %51
51:
  %52 = add i64 %0, 40
  %53 = inttoptr i64 %52 to ptr
  br label %54
54:
  %55 = phi i64 [ 0, %51 ], [ %56, %44 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %8
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = icmp ult i32 %60, 32
  br i1 %61, label %11, label %44
62:
  %63 = phi i64 [ undef, %2 ], [ %40, %38 ], [ 0, %41 ], [ 0, %23 ]
  ret i64 %63
}
define i64 @write_lines(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  store i64 0, ptr %7, align 8
  %8 = add i64 %0, 112
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 48
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %14 = ptrtoint ptr %13 to i64
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 168
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = sub nsw i64 %14, %20
  %22 = add i64 %0, 128
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = load i64, ptr %12, align 8
  %25 = icmp slt i64 %2, 1
  br i1 %25, label %26, label %32
26:
  %27 = phi i64 [ %24, %3 ], [ %45, %41 ]
  store i64 %24, ptr %12, align 8
  %28 = load i64, ptr %7, align 8
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %30, label %47
30:
  %31 = sub nsw i64 %27, %24
  br label %47
32:
  %33 = phi i64 [ %42, %41 ], [ 0, %3 ]
  %34 = shl i64 %33, 2
  %35 = add i64 %34, %1
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = zext i32 %37 to i64
  %39 = call fastcc i32 @push_text_1(ptr %4, ptr %5, i64 %0, i64 %38, i64 0)
  %40 = icmp eq i32 %39, 0
  br i1 %40, label %41, label %47
41:
  %42 = add nuw nsw i64 %33, 1
  %43 = load i64, ptr %12, align 8
  %44 = inttoptr i64 %43 to ptr
  store i32 10, ptr %44, align 4
  %45 = add nsw i64 %43, 4
  store i64 %45, ptr %12, align 8
  %46 = icmp eq i64 %2, %42
  br i1 %46, label %26, label %32
47:
  %48 = phi i64 [ %31, %30 ], [ 0, %26 ], [ undef, %32 ]
  ret i64 %48
}
define i64 @print_line(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = call fastcc i32 @push_text_1(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %45, label %52
13:
  %14 = phi i64 [ %19, %13 ], [ %48, %47 ]
  %15 = phi i64 [ %20, %13 ], [ 8224, %47 ]
  %16 = trunc nuw nsw i64 %15 to i32
  %17 = and i32 %16, 255
  %18 = inttoptr i64 %14 to ptr
  store i32 %17, ptr %18, align 4
  %19 = add nsw i64 %14, 4
  store i64 %19, ptr %9, align 8
  %20 = lshr i64 %15, 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %49, label %13
22:
  %23 = add i64 %0, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %43
27:
  %28 = add i64 %0, 288
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %33, label %32
32:
  store i64 8, ptr %24, align 8
  br label %43
33:
  %34 = add i64 %0, 32
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add i64 %36, 216
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = load i64, ptr %9, align 8
  %41 = inttoptr i64 %39 to ptr
  %42 = tail call i64 %41(i64 %10, i64 %40)
  br label %43
43:
  store i64 %10, ptr %9, align 8
  %44 = select i1 %46, i64 258, i64 %2
  br label %52
45:
  %46 = icmp eq i64 %2, 0
  br i1 %46, label %22, label %47
47:
  %48 = load i64, ptr %9, align 8
  br label %13
49:
  %50 = call fastcc i32 @push_text_1(ptr %6, ptr %7, i64 %0, i64 %2, i64 0)
  %51 = icmp eq i32 %50, 0
  br i1 %51, label %22, label %52
52:
  %53 = phi i64 [ %44, %43 ], [ undef, %3 ], [ undef, %49 ]
  ret i64 %53
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.abs.i64(i64, i1 immarg)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
